prompt: >-
  Teams across our company keep their own cron servers, and we want to replace them with
  one service. Design a job scheduler.
repair: repair-a-claim
clarifying:
  - id: schedules
    question: What kinds of schedules are there?
    answer: >-
      A job runs either once at a given time, or on a cron schedule. Owners also want to
      look up how each run went, and that page can be a few seconds behind.
  - id: traffic
    question: How many jobs are there?
    answer: >-
      About 10 million, which make 50 million runs a day. Everyone likes round numbers,
      so 100,000 runs fall due at midnight UTC, and no other minute is that busy.
    matters: >-
      Midnight is about three times as busy as the average, and it's the load that you
      have to size for.
  - id: punctuality
    question: How punctual does a run have to be?
    answer: >-
      It should start within a minute of its time, and never early. If we have an outage,
      owners want the missed runs late rather than skipped.
    matters: >-
      A minute is loose enough for polling, and a scheduler has to catch up on runs that
      it missed.
  - id: durations
    question: What do the jobs do, and how long do they take?
    answer: >-
      They send invoices, build reports and call other teams' services. The average is 20
      seconds, but a few take an hour. Teams will change their code if you give them a
      simple rule to follow.
    matters: >-
      Hour-long jobs need a lease that can be renewed, and you're allowed to ask teams
      for idempotency keys.
  - id: miss-or-repeat
    question: Which is worse, missing a run or repeating one?
    answer: >-
      Billing will tell you that both are incidents. Every scheduled invoice has to go
      out, and no customer may get it twice.
    matters: >-
      Neither is acceptable, so you have to execute at least once and make the effects
      idempotent.
  - id: reliability
    question: How reliable are the machines and the jobs?
    answer: >-
      Machines are reclaimed without warning, and we've seen them freeze for minutes and
      then carry on. Some jobs have bugs, and their owners want to hear about it.
    matters: >-
      A frozen worker comes back after its run has gone to another, and a buggy job
      needs a limit on its attempts.
  - id: dependencies
    question: Do jobs depend on each other?
    answer: No. Leave out workflows and priorities, and assume one region.
  - id: languages
    question: What languages are the jobs written in?
    answer: All sorts. Each one is a container image, and starting it is a solved problem.
nudges:
  - when: If they don't know where to start
    say: >-
      Take me through one nightly job, from its creation until its owner sees the
      result.
  - when: If they size for the average
    say: >-
      What time of day do people choose for their jobs?
  - when: If they promise exactly-once execution
    say: >-
      A worker stops responding. How do you know whether it sent the invoice?
  - when: If they name a queue and move on
    say: >-
      What puts a run on that queue, and what if it crashes just before it does?
follow_ups:
  - id: scheduler-crash
    question: >-
      The process that notices due jobs crashes at midnight, halfway through the billing
      job. Its replacement starts two minutes later. How many times does billing run?
    answer: >-
      Once. Creating the run and advancing the job's next time are one transaction, so
      the replacement finds either both or neither. It looks for every job whose next
      time has passed, rather than those due this minute, so it catches up, even if the
      job was saved again in the meantime, because that never moves a time that's due.
    nudge: >-
      Which writes does that process make for one job, and what if only the first
      happens?
  - id: paused-worker
    question: >-
      A worker freezes for five minutes in the middle of sending an invoice, and then
      carries on as if nothing had happened. What does the customer get, and what does
      your run history say?
    answer: >-
      Its lease expires and another worker claims the run, so the job's code does execute
      twice. The history shows only the second attempt's result, because a result is
      saved only if its attempt number is still the latest. That check can't stop a call
      to another service, so both attempts send the same idempotency key, made from the
      job, the scheduled time and the customer. The customer gets one invoice as long as
      that service honors the key.
    nudge: >-
      Who else has the run by then? Take your own table and the customer separately.
  - id: poison-job
    question: >-
      One job uses so much memory that it kills every worker that starts it, before any
      error handler can run. What happens over the next hour?
    answer: >-
      It takes down three workers and then stops, because I count an attempt when the run
      is claimed, rather than when a failure is reported. Once the third lease expires,
      the run is marked dead and its owner is alerted, while the other runs carry on. The
      job's next scheduled run would do the same, so I'd pause a job whose runs keep
      dying. I'd also limit each container's memory, so that innocent runs on that
      worker don't use up their attempts.
    nudge: >-
      At what moment do you count an attempt?
key_points:
  - id: drawn-request
    point: >-
      Your drawing shows where jobs are stored, what notices that they're due and what
      executes them, and its labeled arrows follow one run to its result.
    level: mid
    teaches: design-job-scheduler#step-2-separate-scheduling-from-executing
    formerly: design-ticket-booking
    since: fa9621c1
  - id: api
    point: >-
      You listed the API's main requests, with what each takes and returns: saving a job
      and looking up its runs.
    level: mid
    teaches: design-job-scheduler#operations-and-schema
    formerly: design-ticket-booking
    since: 348d8314
  - id: schema
    point: >-
      You sketched the tables for jobs and runs, with their keys, and an index or other
      way to find what's due without a scan.
    level: mid
    teaches: design-job-scheduler#operations-and-schema
    formerly: design-ticket-booking
    since: 348d8314
  - id: size-for-peak
    point: >-
      You estimated the load for midnight rather than the average: about 1,700 runs start
      each second, so about 33,000 are in progress at once.
    level: mid
    teaches: design-job-scheduler#the-arithmetic
    formerly: sharding
  - id: one-run-per-time
    point: >-
      A run is stored separately from its job, with a unique key on the job and the
      scheduled time, so two schedulers can't both create it.
    level: mid
    teaches: design-job-scheduler#step-2-separate-scheduling-from-executing
    formerly: idempotency-and-queues
  - id: atomic-claim
    point: >-
      A worker claims a run in one atomic step, such as a conditional update or `FOR
      UPDATE SKIP LOCKED`, or receives it from a queue that does the same.
    level: mid
    teaches: design-job-scheduler#three-ways-to-claim-a-run
    formerly: pessimistic-locking
  - id: lease
    point: >-
      A claim is a lease that the worker renews, so a dead worker's run goes to another
      worker.
    level: mid
    teaches: design-job-scheduler#step-2-separate-scheduling-from-executing
    formerly: distributed-locks
  - id: idempotent-jobs
    point: >-
      Execution is at least once, so a job's side effects use an idempotency key that
      stays the same across a run's attempts.
    level: mid
    teaches: design-job-scheduler#step-3-make-a-second-attempt-harmless
    formerly: checkout-across-services
  - id: limited-attempts
    point: >-
      After a limited number of attempts, including any that killed their worker, a run is
      set aside and its owner is alerted.
    level: mid
    teaches: design-job-scheduler#step-2-separate-scheduling-from-executing
    formerly: idempotency-and-queues
  - id: drawn-recovery
    point: >-
      Your drawing includes what recovers from a failure: the standbys, more than one
      scheduler, and how a dead worker's run reaches another.
    level: senior
    teaches: design-job-scheduler#step-4-survive-a-failover
    formerly: design-ticket-booking
    since: fa9621c1
  - id: no-dual-write
    point: >-
      Creating a run and advancing its schedule commit together, so a crash between them
      can't lose a run.
    level: senior
    teaches: design-job-scheduler#operations-and-schema
    formerly: checkout-across-services
  - id: no-lost-enqueue
    point: >-
      If there's a queue, a crash before enqueueing can't lose the run, because an outbox
      or a sweep sends it later. Workers that poll the table also meet this point.
    level: senior
    teaches: design-job-scheduler#what-else-you-may-be-asked
    formerly: checkout-across-services
  - id: fenced-result
    point: >-
      A worker that was paused can't overwrite its successor's result, because the
      database checks an attempt number or token in the same write.
    level: senior
    teaches: fencing-tokens#fence-how
  - id: durable-claims
    point: >-
      Runs and claims are replicated synchronously, with a spare standby, so a failover
      can't forget a job or reuse an attempt number.
    level: senior
    teaches: design-job-scheduler#step-4-survive-a-failover
    formerly: single-leader
