/* SPDX-License-Identifier: Apache-2.0
 *
 * The durable record of one resource. core/records/README.md has the rules, and README.md the parameters.
 */

#define ALL ((1 << N) - 1)
#define BIT(i) (1 << (i))
#define HAS(set, i) ((((set) >> (i)) & 1) == 1)
#define COUNT(set) (((set) & 1) + (((set) >> 1) & 1) + (((set) >> 2) & 1) + (((set) >> 3) & 1))
#define MAJORITY(set) (2 * COUNT(set) > N)
#define HALF(set) (2 * COUNT(set) == N)
#define EACH(i) for (i : 0 .. N - 1)

#ifndef FORCINGS
#define FORCINGS 0
#endif

/* A value is the set of the writes that have led to it; its version is their number. */
typedef Copy {
  byte writes;
  byte term;      /* the last one that was opened with this value */
  byte takeovers;
  byte origin;    /* identifies the last takeover */
  byte promised;  /* the highest term that this node has received */
  bool is_witness
};

typedef Node {
  byte members;  /* 0: the daemon does not run */
  byte down;     /* fenced or left cleanly */
  bool is_open;
  /* These three outlast a restart of the daemon, but no reboot and no clean stop. */
  bool was_open;
  byte forced;   /* the members at the time of a takeover */
  byte takeover; /* its origin */
  Copy memory;
  Copy disk
};

Node node[N];
byte daemons = ALL;
byte side;  /* these nodes cannot reach the others */
byte faults, fencings, writes, forcings;
bool has_lost_store;

/* For each origin: the writes that were reported as durable, and those that a durable value has lacked. */
#define ORIGINS (FORCINGS + 2)
#define ERASED (FORCINGS + 1)
byte acknowledged[ORIGINS], superseded[ORIGINS];
byte durable_takeovers;

hidden byte i, j, k, group, best, highest, known_down, holders, witnesses, continuers, is_conflict, is_doubtful;

#define me node[_pid]
#ifdef NO_TAKEOVERS
#define RANK(c) (c.term * 8 + COUNT(c.writes))
#else
#define RANK(c) ((c.takeovers * 32 + c.term) * 8 + COUNT(c.writes))
#endif
#define SAME_VALUE(a, b) (a.writes == b.writes && a.term == b.term && a.takeovers == b.takeovers && a.origin == b.origin)
#define IS_STORED(n) (SAME_VALUE(n.disk, n.memory) && n.disk.promised == n.memory.promised && n.disk.is_witness == n.memory.is_witness)

#ifdef NO_FENCING
#define OTHERS_DOWN(set, down) true
#else
#define OTHERS_DOWN(set, down) (((set) | (down)) == ALL)
#endif

/* A daemon that crashes before it has stored its takeover continues with the earlier value. */
#ifdef ANY_ORIGIN
#define IS_FORCED (me.forced != 0)
#else
#define IS_FORCED (me.forced != 0 && me.takeover == me.memory.origin)
#endif

/* Every set that may read overlaps every set that may write. MAY_READ requires count_witnesses(). */
#define MAY_WRITE(set) (MAJORITY(set) || (HALF(set) && OTHERS_DOWN(set, me.down)))
#ifdef ANY_SURVIVOR
#define MAY_READ(set, down) (MAJORITY(witnesses) || (HALF(witnesses) && OTHERS_DOWN(set, down)))
#else
#define MAY_READ(set, down) (MAJORITY(witnesses) || (HALF(witnesses) && OTHERS_DOWN(set, down) && continuers != 0))
#endif

inline count_witnesses(set) {
  witnesses = 0; continuers = 0;
  EACH(k) {
#ifdef ANY_WITNESS
    witnesses = witnesses | (set & BIT(k));
#else
    witnesses = witnesses | (node[k].memory.is_witness -> set & BIT(k) : 0);
#endif
    continuers = continuers | (node[k].was_open -> witnesses & BIT(k) : 0)
  }
}

inline copy_value(to, from) {
  to.writes = from.writes; to.term = from.term; to.takeovers = from.takeovers; to.origin = from.origin
}

inline copy(to, from) {
  copy_value(to, from); to.promised = from.promised; to.is_witness = from.is_witness
}

inline crash(n) {
  daemons = daemons & ~BIT(n);
  node[n].members = 0; node[n].down = 0; node[n].is_open = false;
  copy(node[n].memory, node[n].disk)
}

inline power_off(n) {
  crash(n);
  node[n].was_open = false; node[n].forced = 0; node[n].takeover = 0
}

/* Ledger::exchange. The members of `group` offer their copies. All take the highest one, and promise a new term. */
inline exchange() {
  best = i; highest = 0; known_down = 0; is_conflict = false;
  EACH(j) {
    if
    :: HAS(group, j) ->
       best = (RANK(node[j].memory) > RANK(node[best].memory) -> j : best);
       highest = (node[j].memory.promised > highest -> node[j].memory.promised : highest);
       known_down = known_down | node[j].down
    :: else
    fi
  };
#ifndef NO_CONFLICTS
  EACH(j) {
    is_conflict = is_conflict || (HAS(group, j) && node[j].memory.takeovers == node[best].memory.takeovers &&
                                  node[j].memory.origin != node[best].memory.origin)
  };
#endif
  /* If all nodes are here and too few are witnesses, the value may be outdated, and waiting cannot help. */
  count_witnesses(group);
  is_doubtful = group == ALL && !MAY_READ(ALL, 0) && (node[best].memory.writes != 0 || has_lost_store);
  assert(!is_doubtful || has_lost_store || forcings > 0 || acknowledged[0] == 0);
  if
  :: is_conflict || is_doubtful ->
     node[best].memory.writes = 0; node[best].memory.takeovers++; node[best].memory.origin = ERASED; acknowledged[ERASED] = 0
  :: else
  fi;
  EACH(j) {
    if
    :: HAS(group, j) ->
       copy_value(node[j].memory, node[best].memory);
       node[j].memory.promised = highest + 1;
       node[j].memory.is_witness = node[j].memory.is_witness || group == ALL;
       node[j].members = group; node[j].down = known_down & ~group; node[j].is_open = false;
       node[j].forced = (node[j].forced == group -> group : 0)
    :: else
    fi
  }
}

inline new_views() {
  EACH(i) {
    group = daemons & (HAS(side, i) -> side : ~side);
    if :: HAS(daemons, i) && node[i].members != group -> exchange() :: else fi
  };
  skip /* a d_step must not end with a loop */
}

inline take_down(target) {
  EACH(k) { if :: HAS(me.members, k) -> node[k].down = node[k].down | BIT(target) :: else fi };
  power_off(target);
  new_views()
}

/* Ledger::open. Once enough disks have the promise, no later exchange can choose this term again. */
inline open_if_due() {
  count_witnesses(me.members);
  holders = 0;
  EACH(k) {
    if
    :: HAS(me.members, k) ->
#ifdef NO_PROMISE
       holders = holders | BIT(k);
#else
       holders = holders | (node[k].disk.promised == me.memory.promised -> BIT(k) : 0);
#endif
    :: else
    fi
  };
  if
  :: MAY_WRITE(holders) && MAY_READ(me.members, me.down) ->
     EACH(k) {
       if
       :: HAS(me.members, k) ->
          node[k].is_open = true; node[k].was_open = true; node[k].forced = 0;
#ifndef NO_TERMS
          node[k].memory.term = node[k].memory.promised;
#endif
          node[k].memory.is_witness = true
       :: else
       fi
     }
  :: else
  fi;
  skip
}

/* Ledger::is_durable */
inline observe_if_durable() {
  holders = 0;
  EACH(k) { holders = holders | (HAS(me.members, k) && SAME_VALUE(node[k].disk, me.memory) -> BIT(k) : 0) };
  if
  :: (me.is_open && MAY_WRITE(holders)) || (IS_FORCED && holders == me.forced) ->
     /* No acknowledged write is lost. */
     assert((me.memory.writes & acknowledged[me.memory.origin]) == acknowledged[me.memory.origin]);
     /* A write that a durable value has lacked never takes effect. */
     assert((me.memory.writes & superseded[me.memory.origin]) == 0);
     /* The whole cluster follows a takeover, and never chooses between two equal ones. */
     assert(me.members != ALL || me.memory.takeovers >= durable_takeovers);
     assert(me.members != ALL || me.memory.takeovers != 1 || FORCINGS < 2 || me.memory.origin == ERASED || acknowledged[3 - me.memory.origin] == 0);
     acknowledged[me.memory.origin] = me.memory.writes;
     superseded[me.memory.origin] = superseded[me.memory.origin] | ((BIT(writes) - 1) & ~me.memory.writes);
     durable_takeovers = (me.memory.takeovers > durable_takeovers -> me.memory.takeovers : durable_takeovers)
  :: else
  fi
}

inline write(receivers) {
  EACH(k) { if :: HAS(receivers, k) -> node[k].memory.writes = node[k].memory.writes | BIT(writes) :: else fi };
  writes++
}

/* The steps that all members take together need only one process. */
#define IS_FIRST (me.members != 0 && (me.members & (BIT(_pid) - 1)) == 0)
#define PAIR (BIT(_pid) | BIT((_pid + 1) % N))
#define MAY_FAIL (faults < FAULTS && HAS(daemons, _pid))
/* Any other fencing is only a power loss. */
#define MAY_FENCE(t) (IS_FIRST && t < N && !HAS(me.members | me.down, t) && fencings < FAULTS + FORCINGS && \
                      (HALF(me.members) || forcings < FORCINGS))

active [N] proctype host() {
  d_step { new_views() };
end:
  do
  /* Faults */
  :: d_step { MAY_FAIL -> faults++; power_off(_pid); new_views() }
  :: d_step { MAY_FAIL -> faults++; crash(_pid); new_views() }
  :: d_step { MAY_FAIL -> faults++; take_down(_pid) } /* a clean stop */
  :: d_step { MAY_FAIL && side == 0 -> faults++; side = BIT(_pid); new_views() }
  :: d_step { MAY_FAIL && side == 0 && N > 3 && _pid > 0 -> faults++; side = 1 | BIT(_pid); new_views() }
  /* Only the writer receives its message before the network splits. */
  :: d_step { MAY_FAIL && side == 0 && me.is_open && writes < WRITES -> faults++; write(BIT(_pid)); side = BIT(_pid); new_views() }
#ifdef STORE_LOSS
  :: d_step {
       MAY_FAIL -> faults++; has_lost_store = true;
       me.disk.writes = 0; me.disk.term = 0; me.disk.takeovers = 0; me.disk.origin = 0;
       me.disk.promised = 0; me.disk.is_witness = false;
       power_off(_pid); new_views()
     }
#endif

  /* Faults end. */
  :: d_step { !HAS(daemons, _pid) -> daemons = daemons | BIT(_pid); new_views() }
  :: d_step { (daemons & PAIR) == 0 -> daemons = daemons | PAIR; new_views() }
  :: d_step { side != 0 && _pid == 0 -> side = 0; new_views() }
  :: d_step { MAY_FENCE(0) -> fencings++; take_down(0) }
  :: d_step { MAY_FENCE(1) -> fencings++; take_down(1) }
#if N > 2
  :: d_step { MAY_FENCE(2) -> fencings++; take_down(2) }
#endif
#if N > 3
  :: d_step { MAY_FENCE(3) -> fencings++; take_down(3) }
#endif

  :: d_step { me.members != 0 && !IS_STORED(me) -> copy(me.disk, me.memory) }
  :: d_step { IS_FIRST && !me.is_open -> open_if_due() }
  :: d_step { IS_FIRST && (me.is_open || IS_FORCED) -> observe_if_durable() }
  :: d_step { IS_FIRST && (me.is_open || IS_FORCED) && writes < WRITES -> write(me.members) }

  /* A takeover: the administrator declares this partition's value authoritative. */
  :: d_step {
       IS_FIRST && !me.is_open && OTHERS_DOWN(me.members, me.down) && forcings < FORCINGS && writes < WRITES ->
       forcings++;
       EACH(k) {
         if
         :: HAS(me.members, k) ->
            node[k].memory.writes = 0; node[k].memory.origin = forcings; node[k].forced = me.members; node[k].takeover = forcings;
            node[k].memory.takeovers++
         :: else
         fi
       };
       write(me.members)
     }
  od
}
