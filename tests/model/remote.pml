/* SPDX-License-Identifier: Apache-2.0
 * One remote node and one resource, as the quorate partition sees them. README.md has the parameters. */
mtype = { none, start, stop, probe, connected, searching, lost, down, stopped, started, unknown };

/* The replica (RemoteNode) */
mtype state = searching, known = unknown, in_flight = none;
byte key, history, applied;
bool uncertain;

/* mainstay-remoted (RemoteController). It has at most one action that is not acknowledged. */
byte r_history, r_acknowledged, r_key, r_last_run;
mtype r_action = none, r_result = none;

/* The session belongs to a member of this partition, or to a lost one that can still send a start. */
bool has_link, old_link, old_start, must_send;
bool on_remote, on_member;
byte faults, histories;

inline forget_reports() { r_acknowledged = 0; r_key = 0; r_action = none; r_result = none }
inline end_daemon() { forget_reports(); r_history = 0; has_link = false; old_link = false; old_start = false }
inline acknowledge() { r_acknowledged++; r_key = 0; r_action = none; r_result = none }
inline order(action) { key++; in_flight = action; must_send = true }

inline run_agent() {
  if
  :: r_action == start -> on_remote = true
  :: r_action == stop -> on_remote = false
  :: else
  fi;
  r_result = (on_remote -> started : stopped)
}

/* RemoteNodes::continues_history() */
#ifdef TRUST_SAME_LIFE
#define continues (history != 0 && history == r_history)
#else
#define continues (history != 0 && history == r_history && r_acknowledged <= applied && \
                   (r_key == 0 || (r_result != none && r_acknowledged < applied) || (in_flight != none && r_key == key)))
#endif
#define may_order ((state == connected || state == searching) && in_flight == none && key < ACTIONS)
#define may_start (known == stopped && in_flight == none && !on_member && state != lost && !uncertain)

init {
  if
  :: on_remote = true /* An unseen node may run anything. */
  :: skip
  fi;
end:
  do
  :: atomic {
    if
    /* The DC */
    :: may_order && known == unknown -> order(probe)
    :: may_order && known == started -> order(stop)
    :: may_order && may_start -> order(start); known = started
    :: may_start -> on_member = true
    :: on_member -> on_member = false

    /* RemoteConnected and link::Resume. The executor finishes a running action before the probe. */
    :: state != down && !has_link ->
      if
      :: continues ->
        if
        :: r_acknowledged < applied && r_result != none -> acknowledge()
        :: else
        fi
      :: else ->
        run_agent(); forget_reports();
        histories++; history = histories; r_history = history; applied = 0; known = unknown; in_flight = none
      fi;
      state = connected; uncertain = false; has_link = true; old_link = false; old_start = false; must_send = in_flight != none

    /* link::Run, the agent, RemoteReport and link::Acknowledge */
    :: has_link && must_send && r_key == key -> must_send = false
    :: has_link && must_send && r_key == 0 ->
      assert(r_last_run != key); /* No action runs twice. */
      must_send = false; r_key = key; r_last_run = key; r_action = in_flight
    :: r_action != none && r_result == none -> run_agent()
    :: has_link && r_result != none && r_acknowledged == applied && !(must_send && r_key == key) ->
      applied++; known = r_result; in_flight = (r_key == key -> none : in_flight)
    :: has_link && r_result != none && r_acknowledged < applied -> acknowledge()

    /* The lost holder continues in its own partition. */
    :: old_link && old_start && r_key == 0 -> old_start = false; r_key = 255; r_action = start
    :: old_link && r_result != none -> acknowledge()

    /* RemoteUnreachable, fencing and RemoteReturned */
    :: state == connected && !has_link -> state = searching
    :: state == lost ->
#ifndef NO_FENCING
      on_remote = false; end_daemon();
#endif
      state = down; known = stopped
    :: state == down -> state = searching

    :: faults < FAULTS -> faults++;
      if
      :: has_link = false
      :: end_daemon()
      :: end_daemon(); on_remote = false
      :: state == searching -> state = lost; uncertain = false; history = 0; in_flight = none /* RemoteLost */
      :: has_link -> /* RemoteNodes::lose_holder(): its last start may have reached only itself. */
        has_link = false; old_link = true; old_start = may_start; state = searching;
#ifndef NO_UNCERTAINTY
        uncertain = true
#endif
      fi
    fi;
    assert(!(on_remote && on_member))
  }
  od
}
