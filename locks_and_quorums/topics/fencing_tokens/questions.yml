version: 1
section: A
title: Concurrency and locks
misconceptions:
  timestamps-make-fencing-tokens:
    says: A client's timestamp is a safe fencing token.
    because: Clocks disagree and can jump backward, so tokens wouldn't always increase.
    see: fencing-tokens#how-fencing-tokens-work
  one-fence-covers-everything:
    says: Once one resource has seen a newer token, the old holder is shut out everywhere.
    because: Each resource checks only the requests that it receives.
    see: fencing-tokens#when-to-use-fencing-tokens
questions:

  - id: A5d
    rev: 1
    type: numeric
    when: before
    topic: fencing
    section: fencing-tokens#fence-on-writes
    objective: Predict how many lost updates fencing on writes prevents
    level: predict
    stem: >-
      Ann (token 33) and Bob (token 34) each read the counter and then write it. Their requests
      can interleave in six ways, and without fencing, four of those lose an update. How
      many still lose an update if storage checks tokens on writes?
    answer:
      value: 2
      tolerance: 0
      unit: of 6 interleavings
    guesses:
      - value: 0
        why: >-
          Fencing rejects Ann only after Bob has written. She can still write between
          his read and his write.
        misconception: fence-on-writes-stops-all
      - value: 1
        why: The two reads can come in either order, so there are two such interleavings.
        misconception: one-bad-order
      - value: 4
        why: Fencing does prevent the two in which Ann overwrites Bob.
        misconception: fence-stops-nothing
    otherwise: >-
      In four interleavings, both clients read before either writes. Fencing helps only
      if Bob writes first.
    explanation: >-
      For a read-modify-write, a token on the write alone isn't enough. Fence the read
      too, or check a version.
    sources: [kleppmann2016]

  - id: A5b
    rev: 2
    type: single
    when: before
    topic: fencing
    section: lab-a-lock-in-redis#redis-lab-failover
    objective: Predict which token a counter hands out after a failover
    level: predict
    stem: >-
      Fencing tokens come from `INCR` on a Redis counter, currently 5. Ann acquires the
      lock and receives token 6. The primary then crashes, its replica is promoted, and
      Bob acquires the lock there. Which token does he get?
    options:
      - key: rises
        text: 7, because `INCR` never returns the same number twice
        why: >-
          Each server increments its own copy of the counter, and the replica's may still
          be 5.
        misconception: counter-in-redis-only-rises
      - key: copied
        text: 7, because Redis replicates a write before responding
        why: >-
          Redis replicates asynchronously, so it can acknowledge an increment that the
          replica never receives.
        misconception: answered-means-copied
      - key: late
        correct: true
        text: 6 or 7, depending on replication lag
        why: >-
          If Ann's increment didn't reach the replica, Bob gets the same token that she
          did.
      - key: anew
        text: 1 or 2, because the replica starts a new counter
        why: >-
          A promoted replica keeps what it has replicated, so its counter is at least
          5.
        misconception: replica-has-all-or-nothing
    explanation: >-
      In this run Bob got 6, the same as Ann. With asynchronous replication, a failover
      can move a counter backward.
    sources: [redislocks, kleppmann2016]

  - id: A5
    rev: 2
    type: multiple
    standalone: true
    topic: fencing
    section: fencing-tokens#fence-on-writes
    objective: Protect a read-modify-write under a lease
    level: apply
    stem: >-
      Lock holders append to a document with a GET followed by a PUT. Each PUT carries a
      fencing token, and the server rejects tokens lower than the highest it has seen, but
      acknowledged appends still go missing. Which changes would each fix that alone?
    hints:
      - Suppose the old holder's PUT arrives between the new holder's GET and PUT.
    options:
      - key: equal
        text: Reject a PUT whose token equals the highest one, too.
        why: >-
          An append is lost when the old holder writes first and the new one second, so the
          tokens are already strictly increasing.
        misconception: stricter-comparison-closes-the-gap
      - key: etag
        correct: true
        text: Reject a PUT if the version has changed since its GET.
        why: That's compare-and-set, which rejects any write based on a stale read.
      - key: look
        text: Have each client check its lease just before the PUT.
        why: The client can pause, or its request can be delayed, after the check.
        misconception: look-before-the-write
      - key: read
        correct: true
        text: Have each GET check and record the token, too.
        why: >-
          The new holder's GET then fences off the old holder, so what it read stays
          current.
    explanation: >-
      If only writes carry tokens, an old holder can write between the new holder's read and
      write. Fencing the read prevents that, and compare-and-set detects it.
    sources: [kleppmann2016, etcdlocks, rfc9110]
    usual:
      asked: What is a fencing token, and what problem does it solve?
      phrase: >-
        The lock service issues increasing tokens, and storage rejects any write with
        a token below the highest it has seen. That stops a client that paused
        and lost its lock from overwriting newer data.
      verdict: condition
      corrected: >-
        That's right, but it doesn't prevent every lost update.
        The old holder is rejected only once storage has seen the newer token. For a read-modify-write,
        the read must carry the token too, or the write must check a version.
      say: >-
        A fencing token is a number that goes up every time a lock is granted. The client
        sends it with each request, and storage rejects anything lower than the highest
        it's seen. So if I pause, lose my lease and wake up later, I can't overwrite the
        next holder's data. The check has to be atomic with the write, and for a read-modify-write
        I'd send the token with the read too.
      key_points:
        - The token increases every time the lock is granted.
        - Storage rejects tokens lower than the highest it has seen.
        - That stops a paused client from overwriting the next holder's data.
        - The check must be atomic with the write.
        - For a read-modify-write, the read needs the token too.
      follow_ups:
        - question: Why can't the client just check that it still holds the lock?
          answer: >-
            It can pause right after checking, or its write can be delayed in the network.
            Only storage can check at the moment of the write.
        - question: Where does the token come from?
          answer: >-
            From a counter that doesn't go backward after a restart or failover, such
            as an etcd revision. A counter in Redis can repeat a value after a failover,
            because replication is asynchronous.
        - question: What if the resource can't check a token?
          answer: >-
            Then you can't fence it. For a payment API, I'd send an idempotency key so
            that the provider drops duplicates, although that doesn't stop a stale
            request that the provider hasn't seen before.

  - id: A5r
    rev: 1
    type: single
    standalone: true
    when: after
    topic: fencing
    section: fencing-tokens#how-fencing-tokens-work
    objective: Explain how a fencing token works
    level: recall
    stem: How does a fencing token protect data from a client whose lock has expired?
    options:
      - key: lower
        text: Storage rejects tokens lower than the highest it has seen.
        why: >-
          Each grant has a higher token, so a lower one must come from an earlier holder.
        correct: true
      - key: client
        text: The client validates its token with the lock service before writing.
        why: The client could pause between that check and its write.
        misconception: look-before-the-write
      - key: expiry
        text: Storage rejects tokens whose expiry time has passed.
        why: A fencing token is a sequence number with no expiry time.
        misconception: fencing-checks-the-lease
      - key: kill
        text: The lock service uses the token to stop the old client.
        why: The lock service can't stop a client that is paused or unreachable.
        misconception: lease-stops-its-holder
    explanation: >-
      The lock service issues monotonically increasing tokens, and the protected resource
      enforces their order.
    sources: [kleppmann2016, etcdlocks, rfc9110]

  - id: A5s
    rev: 2
    type: single
    standalone: true
    when: after
    topic: fencing
    section: fencing-tokens#fence-how
    objective: Work out which fenced writes storage accepts
    level: apply
    stem: >-
      A log's storage checks a fencing token on every append. Five appends arrive, with the
      tokens 21, 23, 22, 23 and 21, in that order. The one with 22 was sent while its lease
      was still valid, and was held up in the network. How many does storage accept?
    options:
      - key: three
        correct: true
        text: "3"
        why: >-
          It accepts the first 21 and both 23s. The other two arrive after it has seen a
          higher token.
      - key: in-time
        text: "4"
        why: >-
          Storage knows nothing about leases, or when a write was sent. It has seen 23, so
          it rejects 22.
        misconception: fencing-checks-the-lease
      - key: sorted
        text: "5"
        why: >-
          Storage doesn't put late writes back in order. It rejects any whose token is below
          the highest so far.
        misconception: fence-orders-writes
    explanation: >-
      Once storage has recorded a token, it rejects every earlier holder, without relying on
      timing. An equal token passes, so that a holder can write more than once.
    sources: [kleppmann2016, etcdlocks, rfc9110]

  - id: A5f
    rev: 1
    type: single
    when: later
    topic: fencing
    section: fencing-tokens#fence-on-writes
    objective: Say when a fencing token starts to block an old holder
    level: apply
    standalone: true
    stem: >-
      A storage service rejects a write whose fencing token is lower than that of an
      earlier write. Ann holds token 7, and pauses until her lease expires. Bob gets token
      8 and reads the file, but hasn't written yet. What happens when Ann resumes and
      writes?
    options:
      - key: ended
        text: It's rejected, because her lease has expired.
        why: >-
          The storage service doesn't know about leases. It only sees the tokens on
          writes.
        misconception: storage-knows-leases
      - key: newer
        text: It's rejected, because token 8 has been issued.
        why: >-
          The lock server issued token 8, but no write has carried it to the storage
          service yet.
        misconception: storage-knows-leases
      - key: accepts
        correct: true
        text: It's accepted, because no write has used token 8.
        why: Ann is fenced off only once Bob's first write arrives.
      - key: waits
        text: It's held back until Bob has made his own write.
        why: >-
          The service compares tokens and responds immediately. It doesn't queue writes.
        misconception: fence-orders-writes
    explanation: >-
      Bob's read is now stale, so his write will overwrite Ann's. To prevent that, the
      storage service has to record tokens on reads too.
    sources: [kleppmann2016]

  - id: A5t
    rev: 1
    type: single
    when: after
    standalone: true
    topic: fencing
    section: fencing-tokens#how-fencing-tokens-work
    objective: Choose a source of fencing tokens
    level: recall
    stem: >-
      Storage rejects a write if its fencing token is lower than one it has already seen.
      Where can tokens safely come from?
    options:
      - key: random
        text: A random number that the client generates when it acquires the lock
        why: >-
          A random number is unique, but the newer holder is just as likely to draw the
          lower one.
        misconception: random-value-is-a-fencing-token
      - key: clock
        text: The client's wall clock, read at the moment it acquires the lock
        why: >-
          Clocks disagree and can jump backward, so a newer holder can get a lower
          timestamp.
        misconception: timestamps-make-fencing-tokens
      - key: redis
        text: A Redis counter that fails over to an asynchronous replica
        why: >-
          The replica may have missed the latest increments, so it can issue the same token
          again.
        misconception: counter-in-redis-only-rises
      - key: consensus
        correct: true
        text: A counter that a consensus service increments on every grant
        why: >-
          A majority stores each increment before it's used, so the counter keeps rising
          through a failover.
    explanation: >-
      Each holder's token has to be higher than all earlier ones, even after the lock
      service restarts or fails over. With etcd, you use the revision at which the lock's
      key was created.
    sources: [kleppmann2016, etcdlocks]

  - id: A5u
    rev: 1
    type: single
    when: after
    standalone: true
    topic: fencing
    section: fencing-tokens#when-to-use-fencing-tokens
    objective: Recognize which resources a fencing token protects
    level: apply
    stem: >-
      A billing worker with token 7 confirms its lease, then pauses until the lease has
      expired. Its successor writes to a fenced database with token 8, and charges the
      customer. The first worker resumes and calls the payment API, which checks neither
      tokens nor idempotency keys. What prevents a second charge?
    options:
      - key: nothing
        correct: true
        text: Nothing does, because each resource has to do its own fencing.
        why: >-
          The request goes straight to the payment API, which knows nothing about either
          token.
      - key: database
        text: The database does, because it has already seen token 8.
        why: >-
          The database can reject only the requests that it receives, and this one goes
          elsewhere.
        misconception: one-fence-covers-everything
      - key: service
        text: The lock service does, by cutting off an expired holder.
        why: >-
          The lock service can give the lock to someone else, but it can't stop a process or
          its requests.
        misconception: lease-stops-its-holder
      - key: check
        text: The worker does, because it confirmed its lease first.
        why: >-
          That check was correct when it ran, but the lease expired during the pause that
          followed.
        misconception: look-before-the-write
    explanation: >-
      Fencing protects only the resources that check tokens. For an external API, have both
      workers send the same idempotency key, such as the invoice ID, which works only if the
      API deduplicates requests.
    sources: [kleppmann2016]

  - id: A5q
    rev: 1
    type: single
    when: after
    standalone: true
    first_quiz: true
    topic: fencing
    section: fencing-tokens#how-fencing-tokens-work
    objective: Work out which writes fenced storage accepts
    level: apply
    stem: >-
      A lock service numbers its grants, and each write carries its number to storage as a
      fencing token. Bob's grant (7) and Ann's (8) have expired. Cal has 9, but hasn't
      contacted storage. Ann's delayed write now arrives, followed by Bob's. Which does
      storage accept?
    options:
      - key: ann
        correct: true
        text: Only Ann's
        why: >-
          Storage has seen nothing above 8 when her write arrives, and after that, 7 is too
          low.
      - key: both
        text: Both writes
        why: >-
          Ann's write raises the highest token that storage has seen to 8, which shuts out
          7.
        misconception: fence-stops-nothing
      - key: neither
        text: Neither write
        why: Storage doesn't know that the grants have expired, or that 9 has been issued.
        misconception: storage-knows-leases
    explanation: >-
      Storage remembers the highest token that it has seen, and rejects lower ones. So an
      old holder can't overwrite a newer one's work, but is shut out only once a newer token
      arrives.
    sources: [kleppmann2016]

  - id: A5x
    rev: 1
    type: single
    when: after
    standalone: true
    paper: second
    topic: fencing
    section: fencing-tokens#how-fencing-tokens-work
    objective: Work out where a fencing token takes effect
    level: apply
    stem: >-
      Four independent storage servers each check fencing tokens, the numbers that a lock
      service gives its grants. Ann (41) pauses until her lock expires. Bob (42) acquires
      it, and has so far written to one of the servers. Ann wakes up and writes to all four.
      How many accept her write?
    options:
      - key: none
        text: "0"
        why: >-
          Storage doesn't know that her lock has expired. It only knows which tokens it has
          been sent.
        misconception: storage-knows-leases
      - key: three
        correct: true
        text: "3"
        why: Only the server that Bob wrote to has seen a token higher than 41.
      - key: all
        text: "4"
        why: One server has seen 42, so it rejects her lower token from then on.
        misconception: fence-stops-nothing
    explanation: >-
      Storage rejects a token that's lower than the highest it has seen. So an old holder is
      shut out of each resource only once the new holder's token has reached it.
    sources: [kleppmann2016]
