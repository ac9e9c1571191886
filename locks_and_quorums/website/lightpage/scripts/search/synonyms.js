// Synonyms and closely related terms. Searching for one name in a row finds them all.
// Case, hyphens and plurals don't matter.

import { lowerWords, stemOf } from "./words.js";

const SYNONYMS = [
  ["two-phase commit", "2PC", "2-phase commit", "distributed transaction"],
  ["compare-and-set", "compare-and-swap", "CAS"],
  ["optimistic locking", "optimistic concurrency control", "optimistic concurrency", "OCC"],
  ["pessimistic locking", "pessimistic concurrency control"],
  ["row count", "rows affected", "affected rows"],
  ["multiversion concurrency control", "multi-version concurrency control", "MVCC"],
  ["read replica", "standby", "secondary replica"],
  ["up to date", "caught up"],
  ["replication lag", "replica lag", "replication delay"],
  ["single-leader", "leader-follower", "primary-replica", "primary-backup", "master-slave"],
  ["multi-leader", "multi-master", "multi-primary", "active-active"],
  ["hot shard", "hot partition", "hot key", "hot spot", "hotspot"],
  ["sharding", "horizontal partitioning"],
  ["shard key", "partition key"],
  ["consistent hashing", "hash ring", "virtual node", "vnode"],
  ["last-writer-wins", "last-write-wins", "LWW"],
  ["conflict-free replicated data type", "CRDT"],
  ["vector clock", "version vector"],
  ["hybrid logical clock", "HLC"],
  ["Lamport clock", "Lamport timestamp"],
  ["state machine replication", "replicated state machine"],
  ["write-ahead log", "WAL"],
  ["time to live", "TTL"],
  ["read-your-writes", "read-your-own-writes", "read-after-write", "RYW"],
  ["sticky session", "session affinity"],
  ["network partition", "network split", "netsplit"],
  ["split brain", "two primaries", "two masters", "dual primary"],
  ["retry storm", "retry amplification"],
  ["CAP theorem", "Brewer's theorem"],
  ["linearizable", "linearizability", "linearisable", "linearisability"],
  ["serializable", "serializability", "serialisable", "serialisability"],
  ["mutual exclusion", "mutex"],
  ["PostgreSQL", "Postgres"],
].map((names) => names.map(lowerWords));

// Each way to say `words` with one term replaced: all the new words, and the new term.
export function rephrasings(words) {
  const locate = (term) =>
    words.findIndex((_, at) => term.every((word, i) => stemOf(word) === stemOf(words[at + i] ?? "")));
  return SYNONYMS.flatMap((names) => {
    const used = names.find((term) => locate(term) >= 0);
    if (!used) return [];
    const at = locate(used);
    return names
      .filter((term) => term !== used)
      .map((term) => ({ term, all: [...words.slice(0, at), ...term, ...words.slice(at + used.length)] }));
  });
}
