"""The commands for writing a chapter: new, check, refresh and watch."""
