"""Seeded evenings, played against the real SQL and judged by the six promises.

People use every call about a watch or an alert, except those that test_evenings.py lists. Beside
the gaps in docs/explanations/evenings.md, the simulator does not play these:

- A reply to a message that is over 20 minutes old.
- A tracker at the start that reports before a phone whose clock is minutes slow. It hides that
  phone's positions, so she is asked whether she is home.
- An alert that a contact reopens, which test_not_safe.py plays step by step.
- A first copy of a call that comes late and has no time, which no server could notice.
- A timer or a ride that is started again on another device.
- The loss of any message that is not about an alert.
- Answers to drills, push messages, changes of contacts and overlapping calls, which
  tests/life_cycle and tests/sql cover.

A tracker that was left at the start can outrank the position of an SOS that comes late, or from a
slow clock. Without a walk, so can one at any nearby place that she has not saved, because she could
have run or been driven there. The judge reports this only for a punctual SOS (seed 1097004020).

The platform has no setting for the time, so server.sql replaces `now()` and `clock_timestamp()` in
a throw-away database. If nothing was lost or delayed, the judge also checks the manual's times.
"""
