# The usual answers: quiz answers as they circulate, each with a
# short topic of ours and our verdict on it (holds, condition, false). A question quotes
# its answer in `usual.phrase`; the map and the lint read the rest.
version: 1
sections:
  A: Concurrency and locks
  B: Replication and partitioning
  C: Failures and the CAP theorem
  D: Consensus and consistency
  P: Consistency trade-offs
answers:
  A1:
    topic: Race conditions
    verdict: condition
    text: >-
      It's when the outcome depends on how concurrent operations happen to be timed. Two
      people reading the same row isn't a problem in itself. It becomes a race only when
      they both go on to make conflicting, uncoordinated writes.
  A2:
    topic: Atomic updates
    verdict: condition
    text: >-
      Decrement the stock in a single UPDATE with the condition qty > 0, and treat zero
      affected rows as sold out. The database runs the statement atomically, so you don't
      have to lock anything yourself.
  A3:
    topic: Distributed locks in Redis
    verdict: condition
    text: >-
      Use SETNX, which creates a key only if it's missing, so exactly one client wins
      and the rest know that the lock is taken. Add a TTL in case the winner crashes.
  A4:
    topic: Lock TTLs and leases
    verdict: condition
    text: >-
      A holder that crashes never releases its lock, which deadlocks everyone else.
      With a TTL, the lock expires and another client can take over.
  A5:
    topic: Fencing tokens
    verdict: condition
    text: >-
      The lock service issues increasing tokens, and storage rejects any write with
      a token below the highest it has seen. That stops a client that paused
      and lost its lock from overwriting newer data.
  A6:
    topic: Optimistic locking
    verdict: condition
    text: >-
      Instead of locking the row, you read its version and make your update conditional
      on that version. If someone else wrote first, the update matches no rows, and the
      application retries. It works best when conflicts are rare.
  A7:
    topic: Redlock
    verdict: condition
    text: >-
      The client requests the lock from five independent Redis servers, and holds it
      if at least three grant it in time. That lets it tolerate two failed servers.
  A8:
    topic: Pessimistic locking
    verdict: false
    text: >-
      In PostgreSQL, it locks the selected rows exclusively, so both readers and writers
      of those rows are blocked until your transaction ends.
  B1:
    topic: Single-leader replication
    verdict: condition
    text: >-
      One leader handles every write and streams the changes to read-only followers.
      It's the simplest design, and the usual one in PostgreSQL, MySQL and MongoDB.
  B2:
    topic: Quorum reads and writes
    verdict: condition
    text: >-
      If W + R > N, every read quorum overlaps every write quorum, so at least one of
      the replicas you read from has the latest write.
  B3:
    topic: Quorum fault tolerance
    verdict: condition
    text: >-
      With N = 3 and W = R = 2, reads and writes both survive one node failure. If two
      nodes fail, writes can't reach a quorum, so they fail.
  B4:
    topic: Sharding trade-offs
    verdict: condition
    text: >-
      Write capacity grows in proportion to the number of shards. In exchange, joins across
      shards need slow scatter-gather queries, and transactions across shards depend on two-phase
      commit, which handles failures poorly.
  B5:
    topic: Shard keys
    verdict: condition
    text: >-
      Shard by user ID, because most requests concern a single user. That puts a user's profile,
      orders and payments together, where an ordinary ACID transaction can cover them.
  B6:
    topic: Multi-leader replication
    verdict: holds
    text: >-
      Use it when users are spread around the world. Every region runs its own leader, so writes
      commit nearby with low latency, and the leaders replicate to each other in the background.
  B7:
    topic: Write conflicts
    verdict: holds
    text: >-
      Once several leaders accept writes, two of them can update a row concurrently. You need
      a resolution strategy, such as last writer wins, a CRDT, or a merge in the application.
  C1:
    topic: Network partitions
    verdict: condition
    text: >-
      A network partition divides a cluster into groups of nodes that are still running,
      but can't exchange messages with the other groups.
  C2:
    topic: The CAP theorem
    verdict: condition
    text: >-
      When the network partitions, you either stay consistent by blocking writes on the
      minority side, so that nobody sees stale data, or stay available by letting both
      sides write and dealing with conflicts later.
  C3:
    topic: Minority partitions
    verdict: condition
    text: >-
      A side with half of the nodes or fewer can't form a quorum, so it stops taking
      writes. The majority side carries on, and the two never conflict.
  C4:
    topic: Split brain
    verdict: condition
    text: >-
      In split brain, a partition leaves a leader on each side, and their data diverges as
      both take writes. Requiring a majority quorum prevents it.
  C5:
    topic: Leader election
    verdict: holds
    text: >-
      A candidate needs more than half of the votes, such as three out of five, so two
      nodes that are cut off from the rest can't choose a leader of their own.
  C6:
    topic: Cascading failures
    verdict: holds
    text: >-
      Through a cascading failure. Slow queries tie up the application's threads, so requests time
      out and get retried. The retries add load to the database until it goes down, along with the
      services that depend on it.
  C7:
    topic: Circuit breakers
    verdict: condition
    text: >-
      Once a service has failed a certain number of times, the breaker makes further calls fail
      fast instead of sending them. That keeps retries away from the service and prevents the
      failure from cascading.
  C8:
    topic: Cluster sizing
    verdict: holds
    text: >-
      No. A majority is two out of three but three out of four, so both clusters survive
      just one failure, and you pay for a node that adds no fault tolerance.
  D1:
    topic: Raft's commit rule
    verdict: condition
    text: >-
      When more than half of the servers have stored it. Because a majority has a copy, the entry
      isn't lost if the leader fails.
  D2:
    topic: Consensus and coordination services
    verdict: holds
    text: >-
      No. Consensus has too many subtle failure cases, so rely on a system that has been proven in
      production, such as etcd, ZooKeeper or Consul.
  D3:
    topic: Linearizability
    verdict: condition
    text: >-
      The system acts like a single copy of the data, so a read always sees the latest write. No
      consistency model is stronger, and you need read and write quorums to get it.
  D4:
    topic: Eventual consistency
    verdict: holds
    text: >-
      Replicas can return different values for a while, but once updates stop, they all end up in
      agreement.
  D5:
    topic: Consistency levels
    verdict: condition
    text: >-
      Mix levels within one system. Anything that moves money or stock gets strong consistency, a
      user's own data gets read-your-writes, and high-volume reads like feeds and product listings
      can be eventually consistent.
  D6:
    topic: Read-your-writes
    verdict: condition
    text: >-
      Give the user read-your-writes consistency by sending their reads to the leader after an
      update. They see the change immediately, even if everyone else sees it a little later.
  D7:
    topic: Last write wins
    verdict: condition
    text: >-
      Every write carries a timestamp, and in a conflict the one whose timestamp is highest
      survives while the rest are
      dropped without an error. It's easy to implement but loses data, so use it for things like
      metrics and never for money.
  P2:
    topic: Strong versus eventual consistency
    verdict: condition
    text: >-
      Strong reads are always current, but cost speed and availability, while eventual reads
      are fast and may be stale. Choose per operation, since all-strong is too slow and
      all-eventual can lose data.
  P4:
    topic: The consistency spectrum
    verdict: condition
    text: >-
      Consistency is a sliding scale. Levels like read-your-writes and monotonic reads sit
      between the two extremes, and give useful guarantees more cheaply than linearizability.
  P22:
    topic: Consistency guarantees by database
    verdict: condition
    text: >-
      For linearizability, use a PostgreSQL primary, etcd or ZooKeeper, and expect about
      10 ms. For eventual consistency at about 1 ms, use DynamoDB, Cassandra or a CDN.
  P13:
    topic: Pinning reads to the leader
    verdict: false
    text: >-
      Yes. Record each user's last write in Redis and use the leader for the next ten seconds.
      By then the replicas will have the change.
  P14:
    topic: Sticky sessions
    verdict: false
    text: >-
      Keep each user on one replica with consistent hashing, taking the user ID's hash modulo
      the replica count. They see their write once it reaches that replica,
      which takes a little longer but spares the leader.
  P15:
    topic: Session tokens
    verdict: condition
    text: >-
      Have the client send the time of its last write. A replica that's behind that time
      waits or forwards the read to the leader, as in DynamoDB's session consistency.
  P17:
    topic: Monotonic reads
    verdict: condition
    text: >-
      The refresh hit a replica with more lag. You need monotonic reads, which you get by
      keeping each user on one replica, since a replica never moves backward.
  P19:
    topic: Consistency in an online shop
    verdict: condition
    text: >-
      Browsing, search, carts and profiles can use eventual or session consistency. Orders,
      payments and inventory need strong consistency, such as a conditional update on the
      stock.
  P20:
    topic: Idempotent payments
    verdict: condition
    text: >-
      Eventual consistency risks double charges, so use strong consistency for payments.
  P27:
    topic: Caching a product catalog
    verdict: condition
    text: >-
      Yes, serve the catalog from a CDN. Prices that are a minute out of date are tolerable,
      and the database sees 95% less traffic.
