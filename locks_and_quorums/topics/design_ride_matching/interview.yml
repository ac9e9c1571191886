prompt: >-
  Design the matching service for a ride-hailing app. A rider asks for a car, and we
  find them a driver nearby.
repair: repair-a-ride
clarifying:
  - id: scope
    question: Which features are in scope?
    answer: >-
      Tracking drivers, requesting a ride, and matching the two. Leave out fares,
      routing, payments and shared rides.
  - id: traffic
    question: How much traffic is there?
    answer: >-
      At peak, a million drivers are online, and each phone reports its position every
      4 seconds. Riders request 500 rides a second.
    matters: >-
      Positions outnumber ride requests 500 to 1, which is the reason to keep them out
      of the database that assigns drivers.
  - id: nearest
    question: Does it have to be the nearest driver?
    answer: >-
      No, being off by a block or two is fine. What we can't have is two cars at one
      pickup, or two riders waiting for the same car.
    matters: >-
      It gives you both invariants, and tells you that positions can be stale.
  - id: declining
    question: Can a driver say no?
    answer: >-
      Yes. We offer a ride to one driver at a time, who has 10 seconds to accept, and
      then we try the next. A ride takes three offers on average. It's all right if a
      driver occasionally sees two offers at once.
    matters: >-
      An offer with a deadline creates the race between accepting and expiring. A second
      offer has to be rare, so matchers must skip a driver who already has one.
  - id: waiting
    question: How long will a rider wait for a match?
    answer: >-
      About a minute. A request must never be left hanging, and we restart our servers
      several times a day to deploy.
    matters: >-
      Frequent restarts rule out a timer that lives in one server's memory.
  - id: existing-stores
    question: What do we already have?
    answer: >-
      Rides are in PostgreSQL, sharded by rider. Drivers are in a separate PostgreSQL
      database. You can add tables and columns to either, and new stores, but you can't
      merge or reshard them.
    matters: >-
      The driver and the ride are in different databases, so one transaction can't
      assign them to each other.
  - id: connections
    question: How good are the phones' connections?
    answer: >-
      Poor. Both apps resend a request that times out, and a driver can vanish into a
      tunnel for minutes. A driver who is told that the ride is theirs starts driving.
    matters: >-
      Every request can arrive twice, and you can't take back a match that a failover
      loses.
  - id: car-kinds
    question: Are there different kinds of car?
    answer: Standard and large. Treat that as a filter on the candidates.
nudges:
  - when: If they don't know where to start
    say: >-
      Take me through one ride, from the rider's tap until the driver sets off.
  - when: If positions go in the main database
    say: >-
      How many writes a second is that, and what happens if you lose one?
  - when: If they spend five minutes on the geospatial index
    say: >-
      Suppose that it gives you ten nearby drivers. What stops two riders from getting
      the same one?
  - when: If they always pick the nearest driver
    say: >-
      A stadium empties, and 200 riders ask from the same exit. Who is offered each
      ride?
  - when: If they assume a single database
    say: >-
      I should mention that rides and drivers are already in separate databases. Does
      that change anything?
follow_ups:
  - id: accept-at-expiry
    question: >-
      Ann taps Accept in the last instant of her offer, just as you give up on her and
      offer the ride to Bob. Who gets it?
    answer: >-
      Accepting and expiring are both conditional updates of the offer's row, from the
      status `open`, so exactly one of them succeeds. Bob's offer can be inserted only
      once Ann's is canceled, which a unique index enforces. The deadline is checked
      against that database's clock, and Ann's app shows the ride as hers only after the
      response says so.
    nudge: >-
      Which row does each of those two actions write, and what does it check first?
  - id: timer-owner-crashes
    question: >-
      The server that's counting down an offer's 10 seconds crashes, and the driver
      never responds. What happens to the rider?
    answer: >-
      Nothing depends on that server, because the deadline is stored with the ride.
      Every matcher polls for rides that are due, so another one cancels the offer and
      makes the next. If the first server was only paused, it can't cancel an
      accepted offer, and it can't make a new one, because the ride's deadline is no
      longer the one that it set. A delayed message or a durable workflow would also
      work, as long as firing twice is harmless.
    nudge: >-
      Where is the deadline kept, and who else could read it?
  - id: crash-between-databases
    question: >-
      Assume that rides and drivers are in separate databases, and that you can't merge
      them. While Ann accepts a ride, your server crashes after writing to one and before
      writing to the other. Her phone never retries. Can she end up with two rides, or be
      unable to get any?
    answer: >-
      Neither. The first write only claims Ann for that offer, and the second, on the
      ride's shard, is the decision. Her next accept finds the claim and looks up its
      offer, and replaces the claim only if that offer is canceled or its trip is over.
      An offer that's open and overdue is canceled first, so a delayed second write
      can't succeed afterward, which a claim that simply timed out wouldn't prevent.
    nudge: >-
      Which of your two writes is the decision? What does her next accept find?
key_points:
  - id: drawn-request
    point: >-
      Your drawing shows the riders, drivers, services and stores, and its labeled
      arrows follow a ride from the request to an offer on the driver's phone.
    level: mid
    teaches: design-ride-matching#step-3-keep-the-timer-in-the-database
    formerly: design-ticket-booking
    since: fa9621c1
  - id: api
    point: >-
      You listed the API's main requests, with what each takes and returns: reporting a
      position, requesting a ride and accepting an offer.
    level: mid
    teaches: design-ride-matching#operations-and-schema
    formerly: design-ticket-booking
    since: 348d8314
  - id: schema
    point: >-
      You sketched the tables for rides, offers and drivers, or their equivalents, with
      their keys and the fields that record an assignment.
    level: mid
    teaches: design-ride-matching#operations-and-schema
    formerly: design-ticket-booking
    since: 348d8314
  - id: estimate
    point: >-
      You estimated the load, about 250,000 positions a second against 500 ride
      requests, and used it to make a decision.
    level: mid
    teaches: design-ride-matching#the-arithmetic
    formerly: design-ticket-booking
    since: 348d8314
  - id: invariants
    point: >-
      You wrote down both invariants: a ride has at most one driver, and a driver has at
      most one ride at a time.
    level: mid
    teaches: design-ride-matching#whiteboard-answer
    formerly: race-conditions
  - id: stale-locations
    point: >-
      Locations go to a separate, eventually consistent geospatial index that can afford
      to lose writes.
    level: mid
    teaches: design-ride-matching#step-2-find-nearby-drivers-with-a-geospatial-index
    formerly: consistency-levels
  - id: atomic-assignment
    point: >-
      The index only suggests candidates, and a conditional write, row lock or unique
      constraint on a primary assigns the driver.
    level: mid
    teaches: design-ride-matching#step-4-accept-a-ride-across-two-databases
    formerly: consistency-levels
  - id: idempotent-requests
    point: >-
      Requesting and accepting are safe to retry, and a driver whose response was lost is
      told the same thing again.
    level: mid
    teaches: idempotency-and-queues#idempotent-endpoint
  - id: accept-against-expiry
    point: >-
      Accepting and expiring are conditional writes to the same row, so only one of them
      succeeds.
    level: mid
    teaches: design-ride-matching#ride-accepting
    formerly: atomic-updates
  - id: drawn-recovery
    point: >-
      Your drawing includes what recovers from a failure: the standbys, and whatever
      moves a ride along when its offer expires.
    level: senior
    teaches: design-ride-matching#step-4-accept-a-ride-across-two-databases
    formerly: design-ticket-booking
    since: fa9621c1
  - id: durable-timer
    point: >-
      An offer's deadline is stored durably, so another server moves the ride along if
      the first one crashes.
    level: senior
    teaches: design-ride-matching#step-3-keep-the-timer-in-the-database
    formerly: checkout-across-services
  - id: two-databases
    point: >-
      You said which write decides the match when the driver and the ride are in
      different databases, and what recovers from a crash between the two.
    level: senior
    teaches: design-ride-matching#step-4-accept-a-ride-across-two-databases
    formerly: two-phase-commit
  - id: no-lease-alone
    point: >-
      Neither invariant rests only on a lock with a time to live, which can expire while
      its holder is paused. It's fine to use one to skip a driver who already has an
      offer.
    level: senior
    teaches: design-ride-matching#the-two-minute-answer
    formerly: distributed-locks
  - id: durable-match
    point: A match is acknowledged, even to a retry, only once it would survive a failover.
    level: senior
    teaches: single-leader#leader-repair
