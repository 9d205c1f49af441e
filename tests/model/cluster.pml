/* SPDX-License-Identifier: Apache-2.0
 *
 * Joining, the choice of the DC, acknowledgement, lost daemons and fencing. README.md lists the
 * parameters, the abstractions and the C++ function that each rule stands for.
 */

#define ALL ((1 << N) - 1)
#define BIT(i) (1 << (i))
#define HAS(set, i) ((((set) >> (i)) & 1) == 1)
#define COUNT(set) (((set) & 1) + (((set) >> 1) & 1) + (((set) >> 2) & 1) + (((set) >> 3) & 1))
#define MAJORITY(set) (2 * COUNT(set) > N)
#define EACH(i) for (i : 0 .. N - 1)

/* A configuration is the set of changes that it contains; its epoch is their number. */
typedef Copy {
  byte changes;
  byte ring;  /* cib::Accepted */
  byte epoch
};

typedef Node {
  /* corosync */
  byte hosts;  /* of its ring; 0: powered off */
  byte ring;
  bool quorate;
  bool saw_all;  /* wait_for_all */

  /* mainstayd; the members of one cluster have equal values */
  byte members;  /* 0: the daemon does not run, or has not joined yet */
  byte dc;
  byte down;       /* fenced or left cleanly; a RestartRecord keeps it while the ring lasts */
  bool has_facts;  /* the DC has published the facts of this view */
  bool has_ring;   /* Facts::ring */
  bool knows_all;
  bool confirmed;
  bool forced;     /* Authority::is_forced */
  byte storeless; /* the members that are no witnesses */
  Copy memory;

  Copy disk;
  bool write_failed;  /* for the current configuration */
  byte waiting;       /* changes of its clients that are not answered yet */
};

Node node[N];
byte powered = ALL;
byte daemons = ALL;
byte isolated;    /* each of these hosts reaches no other one */
byte favored;     /* the quorum device prefers this host */
byte running;     /* hosts on which the one resource is really active */
byte faults;      /* so far */
byte changes;     /* so far */
byte promised;    /* changes that were acknowledged without a warning */

hidden byte i, j, k, group, seq, winner, source, empties, joined, holders, gap, offers_quorum;
hidden int rank, best;

#define me node[_pid]
#define OTHERS_DOWN(n) ((n.members | n.down) == ALL)
#define WITNESSES(n) (n.members & ~n.storeless)
#define IS_ANCESTOR(a, b) ((a & b) == a && a != b)
#define IS_DC (me.members != 0 && me.dc == _pid)
#define IS_STORED(n) \
  (n.disk.changes == n.memory.changes && n.disk.ring == n.memory.ring && n.disk.epoch == n.memory.epoch)

/* Controller::State::has_all_changes */
#if defined(OLD_SILENT_HOSTS)
#define HAS_ALL_CHANGES(n) (n.quorate)
#elif defined(TWO_NODE)
#define HAS_ALL_CHANGES(n) (n.quorate && (n.knows_all || MAJORITY(WITNESSES(n)) || n.members == ALL))
#else
#define HAS_ALL_CHANGES(n) (n.quorate && (n.knows_all || MAJORITY(WITNESSES(n)) || n.members == ALL || n.hosts == WITNESSES(n)))
#endif

/* Controller::State::is_confirmed */
#if defined(OLD_CONFIRMATION)
#define IS_CONFIRMED(n) (n.quorate && (MAJORITY(n.members) || n.hosts == n.members))
#else
#define IS_CONFIRMED(n) (HAS_ALL_CHANGES(n) && (MAJORITY(n.members) || OTHERS_DOWN(n)))
#endif

/* reaches_every_quorum */
#if defined(OLD_ACKNOWLEDGEMENT)
#define IS_DURABLE(set) (MAJORITY(set) || (set) == me.members)
#elif defined(TWO_NODE)
#define IS_DURABLE(set) (MAJORITY(set) || ((set) | me.down) == ALL)
#else
#define IS_DURABLE(set) MAJORITY(set)
#endif

/* Disks::copy_on */
#define NOTE_IS_CURRENT(n) (n.disk.ring >= me.ring)

inline copy(to, from) {
  to.changes = from.changes; to.ring = from.ring; to.epoch = from.epoch
}

inline end_daemon(n) {
  daemons = daemons & ~BIT(n);
  node[n].confirmed = false;
  node[n].down = node[n].down & ~node[n].hosts;
  node[n].members = 0; node[n].dc = 0; node[n].waiting = 0;
  node[n].has_facts = false; node[n].has_ring = false; node[n].knows_all = false;
  node[n].write_failed = false;
  node[n].storeless = 0;
#if defined(STORE_LOSS) && !defined(OLD_WITNESSES)
  if :: node[n].disk.ring == 0 && node[n].disk.changes == 0 -> node[n].storeless = BIT(n) :: else fi;
#endif
  copy(node[n].memory, node[n].disk)
}

inline power_off(n) {
  end_daemon(n);
  powered = powered & ~BIT(n);
  running = running & ~BIT(n);
  node[n].hosts = 0; node[n].quorate = false; node[n].saw_all = false; node[n].forced = false;
  node[n].down = 0
}

/* corosync forms the ring of `group`; then Controller::State::review_authority. */
inline form_ring() {
  seq = 0;
  EACH(j) { if :: HAS(group, j) && node[j].ring > seq -> seq = node[j].ring :: else fi };
  EACH(j) {
    if
    :: HAS(group, j) ->
       gap = node[j].ring < seq;
#ifndef OLD_CONFIRMATION
       gap = gap && !(node[j].confirmed && node[j].hosts == BIT(j) && OTHERS_DOWN(node[j]));
#endif
       node[j].knows_all = node[j].knows_all && node[j].quorate && !gap;
       node[j].hosts = group; node[j].ring = seq + 1;
       node[j].has_facts = false; node[j].has_ring = false;
       if
       :: node[j].members == 0 -> node[j].down = 0
       :: else
       fi;
#if defined(TWO_NODE)
       node[j].saw_all = node[j].saw_all || group == ALL;
       node[j].quorate = node[j].saw_all
#elif defined(QUORUM_DEVICE)
       node[j].quorate = group == powered || HAS(group, favored)
#else
       node[j].quorate = MAJORITY(group)
#endif
    :: else
    fi
  }
}

/* choose_configuration and AdoptConfiguration. Nothing else of the state of `winner` changes. */
inline choose_configuration() {
  source = winner;
#ifndef OLD_CHOICE
  EACH(j) { if :: HAS(group, j) && node[j].members != 0 && node[j].forced && !gap -> source = j :: else fi };
  EACH(k) {
    EACH(j) {
      if :: HAS(group, j) && IS_ANCESTOR(node[source].memory.changes, node[j].memory.changes) -> source = j :: else fi
    }
  };
#endif
  EACH(j) {
    /* A configuration never loses to its own ancestor. */
    assert(!HAS(group, j) || !IS_ANCESTOR(node[source].memory.changes, node[j].memory.changes));
    /* A running survivor with a forced quorum keeps its changes. */
    assert(!HAS(group, j) || node[j].members == 0 || !node[j].forced || gap || node[source].forced ||
           (node[source].memory.changes & node[j].memory.changes) == node[j].memory.changes);
    /* Only that can cost an acknowledged change, and only if both sides have changes. */
    if
    :: HAS(group, j) && node[source].forced && (node[source].memory.changes & ~node[j].memory.changes) != 0 ->
       promised = promised & node[source].memory.changes
    :: else
    fi
  };
  node[winner].memory.changes = node[source].memory.changes
}

/* SyncRound::decide and Replica::admit, for the daemons of `group`. */
inline join_round() {
  best = -1;
  EACH(j) {
    if
    :: HAS(group, j) ->
#ifdef OLD_CONFIRMATION
       offers_quorum = node[j].members != 0 && node[j].knows_all;
#else
       offers_quorum = node[j].members != 0 && node[j].knows_all && node[j].confirmed;
#endif
       rank = offers_quorum;
       rank = rank * 64 + node[j].memory.ring;
       rank = rank * 8 + node[j].memory.epoch;
       rank = rank * 8 + COUNT(node[j].memory.changes);
       rank = rank * 8 + COUNT(node[j].members);
       if :: rank > best -> best = rank; winner = j; gap = offers_quorum :: else fi
    :: else
    fi
  };
#ifndef ONLY_FINAL_LOSS
  choose_configuration();
#endif
  empties = 0;
  EACH(j) { if :: HAS(group, j) -> empties = empties | (node[j].storeless & BIT(j)) :: else fi };
  if
  :: node[winner].members == 0 ->
     node[winner].dc = winner;
     gap = node[winner].memory.ring == node[winner].ring && node[winner].hosts == BIT(winner)
  :: else
  fi;
  joined = group & ~node[winner].members;
  EACH(j) {
    if
    :: HAS(group, j) ->
       copy(node[j].memory, node[winner].memory);
       node[j].dc = node[winner].dc;
       node[j].down = node[winner].down & ~group;
       node[j].knows_all = gap; node[j].confirmed = gap; node[j].storeless = empties;
       node[j].has_facts = false; node[j].has_ring = false;
       if :: HAS(joined, j) -> node[j].waiting = 0; node[j].write_failed = false :: else fi
    :: else
    fi
  };
  EACH(j) { if :: HAS(group, j) -> node[j].members = group :: else fi }
}

/* Every host and daemon gets the view that follows from `powered`, `isolated` and `daemons`. */
inline new_views() {
  EACH(i) {
    group = (HAS(isolated, i) -> BIT(i) : powered & ~isolated);
    if :: HAS(powered, i) && node[i].hosts != group -> form_ring() :: else fi
  };
#ifdef QUORUM_DEVICE
  /* The device votes for one partition only; its vote may move without a new ring. */
  EACH(i) {
    offers_quorum = HAS(powered, i) && (node[i].hosts == powered || HAS(node[i].hosts, favored));
    if
    :: node[i].quorate != offers_quorum ->
       node[i].knows_all = node[i].knows_all && node[i].quorate;
       node[i].quorate = offers_quorum; node[i].has_facts = false; node[i].has_ring = false
    :: else
    fi
  };
#endif
  /* Replica::depart. The next member takes over as DC. */
  EACH(i) {
    group = node[i].members & node[i].hosts & daemons;
    if
    :: node[i].members != group ->
       node[i].members = group; node[i].has_facts = false; node[i].has_ring = false;
       do :: !HAS(group, node[i].dc) -> node[i].dc = (node[i].dc + 1) % N :: else -> break od
    :: else
    fi
  };
  EACH(i) {
    group = node[i].hosts & daemons;
    if :: HAS(daemons, i) && node[i].members != group -> join_round() :: else fi
  }
}

inline check() {
  /* No split brain. */
  assert(COUNT(running) <= 1);
  EACH(i) {
    /* No acknowledged change is lost: the whole cluster has it. */
    assert(node[i].members != ALL || (node[i].memory.changes & promised) == promised);
#ifndef ONLY_FINAL_LOSS
    /* So does every partition that may acknowledge further changes. */
    assert(!node[i].has_ring || (node[i].memory.changes & promised) == promised);
#endif
    /* The members of a cluster agree on one DC among them. */
    assert(node[i].members == 0 || (HAS(node[i].members, node[i].dc) && node[node[i].dc].dc == node[i].dc))
  };
  skip /* a d_step must not end with a loop */
}

inline note_accepted(n) {
  if
  :: n.has_ring ->
     n.memory.ring = (n.ring > n.memory.ring -> n.ring : n.memory.ring);
     n.memory.epoch = COUNT(n.memory.changes)
  :: else
  fi
}

#define MAY_FENCE(t) (IS_DC && me.has_facts && me.quorate && t < N && !HAS(me.members | me.down, t))

/* The target is lost, unknown, or a host whose daemon did not return in time. The timeout is not
 * modelled: fencing may happen at any moment. */
inline fence(target) {
  power_off(target);
  EACH(k) { if :: HAS(me.members, k) -> node[k].down = node[k].down | BIT(target) :: else fi };
  new_views(); check()
}

active [N] proctype host() {
  d_step { new_views(); check() };
end:
  do
  /* Faults */
  :: d_step { faults < FAULTS && HAS(powered, _pid) -> faults++; power_off(_pid); new_views(); check() }
  :: d_step { faults < FAULTS && HAS(daemons, _pid) -> faults++; end_daemon(_pid); new_views(); check() }
  :: d_step {
       faults < FAULTS && !HAS(isolated, _pid) && (N > 2 || isolated == 0) ->
       faults++; isolated = isolated | BIT(_pid);
#ifdef QUORUM_DEVICE
       favored = 1 - _pid;
#endif
       new_views(); check()
     }
#ifdef OLD_FAILED_WRITES
  /* Under the current rules a failed write is the same as one that has not happened yet. */
  :: d_step {
       me.has_facts && me.disk.changes != me.memory.changes && !me.write_failed ->
       me.write_failed = true
     }
#endif

#ifdef STORE_LOSS
  /* Another disk still has every acknowledged change. */
  :: d_step {
       faults < FAULTS && HAS(powered, _pid) && _pid != 0 && node[0].disk.ring > 0 &&
       (node[0].disk.changes & promised) == promised && me.waiting == 0 && changes == CHANGES && promised != 0 ->
       faults++; me.disk.changes = 0; me.disk.ring = 0; me.disk.epoch = 0;
       power_off(_pid); new_views(); check()
     }
#endif
#ifdef FORCING
  /* `quorum unblock`, after the administrator has made sure that the other node is off. */
  :: d_step {
       me.members != 0 && !me.quorate && powered == BIT(_pid) ->
       me.saw_all = true; me.quorate = true; me.forced = true; me.has_facts = false; me.has_ring = false
     }
#endif

  /* A clean stop; the host stays in the ring. */
  :: d_step {
       faults < FAULTS && me.has_facts -> faults++;
       running = running & ~BIT(_pid);
       EACH(k) { if :: HAS(me.members, k) -> node[k].down = node[k].down | BIT(_pid) :: else fi };
       end_daemon(_pid);
       me.down = 0;
       new_views(); check()
     }

  /* Faults end. */
  :: d_step { !HAS(powered, _pid) -> powered = powered | BIT(_pid); new_views(); check() }
  :: d_step { HAS(powered & ~daemons, _pid) -> daemons = daemons | BIT(_pid); new_views(); check() }
  :: d_step { HAS(isolated, _pid) -> isolated = isolated & ~BIT(_pid); favored = 0; new_views(); check() }

  /* The DC publishes the facts; Controller::State::take_authority_from. */
  :: d_step {
       IS_DC && (!me.has_facts || me.has_ring != IS_CONFIRMED(me)) ->
       gap = IS_CONFIRMED(me);
       EACH(k) {
         if
         :: HAS(me.members, k) ->
            node[k].has_facts = true; node[k].has_ring = gap; node[k].confirmed = gap;
            node[k].knows_all = (node[k].quorate -> (gap || HAS_ALL_CHANGES(node[k])) : node[k].knows_all);
            node[k].storeless = (node[k].knows_all -> 0 : node[k].storeless);
            node[k].forced = node[k].forced && !MAJORITY(me.members);
            note_accepted(node[k])
         :: else
         fi
       };
       check()
     }

  /* A client changes the configuration. */
  :: d_step {
       changes < CHANGES && me.members != 0 ->
       me.waiting = me.waiting | BIT(changes);
       EACH(k) {
         if
         :: HAS(me.members, k) ->
            node[k].memory.changes = node[k].memory.changes | BIT(changes);
            note_accepted(node[k])
         :: else
         fi
       };
       changes++
     }
  :: d_step { CHANGES > 0 && me.has_facts && !IS_STORED(me) && !(HAS(me.storeless, _pid) && me.memory.ring > 0) ->
       copy(me.disk, me.memory); me.write_failed = false }

  /* Disks::assess. An answer with a warning promises nothing, so it is not modelled. */
  :: d_step {
       me.waiting != 0 && me.has_ring && (me.disk.changes & me.waiting) == me.waiting ->
       holders = 0;
       EACH(k) {
         if
         :: HAS(me.members, k) && (node[k].disk.changes & me.waiting) == me.waiting && NOTE_IS_CURRENT(node[k]) ->
            holders = holders | BIT(k)
         :: else
         fi;
#ifdef OLD_FAILED_WRITES
         if :: HAS(me.members, k) && node[k].write_failed -> holders = holders | BIT(k) :: else fi
#endif
       };
       if :: IS_DURABLE(holders) -> promised = promised | me.waiting; me.waiting = 0 :: else fi;
       check()
     }

  :: d_step { MAY_FENCE(0) -> fence(0) }
  :: d_step { MAY_FENCE(1) -> fence(1) }
#if N > 2
  :: d_step { MAY_FENCE(2) -> fence(2) }
#endif

#if CHANGES == 0
  /* Members are probed; every other node must be known to be down. */
  :: d_step {
#ifdef NO_FENCING
       me.has_facts && me.quorate && (running & me.members) == 0 ->
#else
       me.has_facts && me.quorate && (running & me.members) == 0 && OTHERS_DOWN(me) ->
#endif
       running = running | BIT(_pid); check()
     }
#endif
  od
}
