/* To lay out a whole chapter keeps a slow phone from answering a tap. So while a page
   loads, its later sections wait (frame.css), and are laid out one in each frame. Once
   it has loaded nothing waits: links, print and searches meet an ordinary page. */
"use strict";

const page = document.documentElement.dataset;
const waiting = [...document.querySelectorAll("article > section > section ~ section")];

const layOutNext = () => {
  if (!("loading" in page) || waiting.length === 0) return;
  waiting.shift().classList.add("laid-out");
  requestAnimationFrame(layOutNext);
};

requestAnimationFrame(layOutNext);
addEventListener("load", () => delete page.loading);
