/* SPDX-License-Identifier: Apache-2.0
 *
 * The synchronous set of a replicated database (plugins/postgresql/synchronous_set.h). README.md has the parameters.
 */

#define NONE 255
#define BIT(i) (1 << (i))
#define HAS(set, i) ((((set) >> (i)) & 1) == 1)
#define INCLUDES(set, part) (((set) & (part)) == (part))
#define EACH(i) for (i : 0 .. N - 1)

mtype = { stopped, standby, primary, recorded, listed, may_repair };

/* The record, as records.pml provides it. `sent` is a write that may take effect until the version changes. */
typedef Record { byte primary_node; byte members; byte candidates };
Record record, sent[N];
byte senders;
byte changes;

typedef Server {
  mtype role = standby;
  byte commits;       /* flushed */
  byte source = NONE; /* of a standby */
  byte configured;    /* the replicas for which commits must wait */
  byte effective;     /* those for which they do wait */
  /* The agent's memory. A fault erases it. */
  byte barrier = NONE; /* the primary's commits when the list was confirmed */
  byte recorded_members; /* by the promotion */
  mtype progress      /* of a promotion or a repair */
};
Server server[N];
byte written[N];      /* commits whose clients wait on that node */
byte acknowledged, commits, faults;

hidden byte i, holders;

#define me server[_pid]
#define SELF BIT(_pid)
#define LEADS (me.role == primary && record.primary_node == _pid)
#define MAY_SEND (changes < CHANGES && !HAS(senders, _pid))

/* commits_wait_for() */
#ifdef NO_CANDIDATES
#define AWAITED (record.members & ~SELF)
#define IS_CANDIDATE(n) (!HAS(record.members, n) && HAS(me.configured, n))
#else
#define AWAITED ((record.members | record.candidates) & ~SELF)
#define IS_CANDIDATE(n) HAS(record.candidates, n)
#endif

#ifdef NO_FLUSH
#define HAS_CAUGHT_UP(n) (server[n].source == _pid)
#else
#define HAS_CAUGHT_UP(n) (server[n].source == _pid && INCLUDES(server[n].commits, me.barrier))
#endif

inline check() {
  EACH(i) {
    /* Every member has every acknowledged commit. */
    assert(!HAS(record.members, i) || INCLUDES(server[i].commits, acknowledged))
  };
  skip /* a d_step must not end with a loop */
}

inline send(new_members, new_candidates) {
  sent[_pid].members = new_members; sent[_pid].candidates = new_candidates;
  senders = senders | SELF
}

/* A new version. The other writes that are under way end in a conflict. */
inline advance() {
  changes++; senders = 0;
  EACH(i) {
#ifndef OLD_BARRIER
    server[i].barrier = NONE;
#endif
    sent[i].members = 0; sent[i].candidates = 0
  }
}

inline configure(list) { me.configured = list; me.barrier = NONE }

inline interrupt() { faults++; me.barrier = NONE; me.progress = 0; me.recorded_members = 0 }

inline promote() { me.role = primary; me.source = NONE; me.progress = 0; me.recorded_members = 0 }

#define OTHER(step) ((_pid + step) % N)

/* next_step(). A replica may be found usable or failed at any moment. */
#define STEPS_FOR(n) \
  :: d_step { LEADS && MAY_SEND && HAS(AWAITED, n) -> remove(n) } \
  :: d_step { LEADS && MAY_SEND && !HAS(AWAITED, n) && server[n].source == _pid -> propose(n) } \
  :: d_step { \
       LEADS && MAY_SEND && IS_CANDIDATE(n) && me.barrier != NONE && HAS(me.configured, n) && HAS_CAUGHT_UP(n) -> \
       send(record.members | BIT(n), record.candidates & ~BIT(n)) \
     }

inline remove(n) {
#ifdef EARLY_RELEASE
  configure(me.configured & ~BIT(n));
#endif
  send(record.members & ~BIT(n), record.candidates & ~BIT(n))
}

inline propose(n) {
#ifdef NO_CANDIDATES
  configure(me.configured | BIT(n))
#else
  send(record.members, record.candidates | BIT(n))
#endif
}

/* after_promotion(). No step relies on the demotion or the fencing of the previous primary. */
#ifdef PROMOTE_ANY
#define MAY_PROMOTE (me.role == standby && me.progress == 0 && changes < CHANGES)
#else
#define MAY_PROMOTE (me.role == standby && me.progress == 0 && changes < CHANGES && HAS(record.members, _pid))
#endif

#define MAY_RESUME (me.role == stopped && me.progress == 0 && record.primary_node == _pid)

inline record_promotion(responding) {
#ifdef EARLY_PROMOTION
  send((record.members & responding) | SELF, 0);
  me.configured = sent[_pid].members & ~SELF; me.effective = me.configured; promote()
#else
  record.primary_node = _pid; record.members = (record.members & responding) | SELF; record.candidates = 0;
  advance(); me.progress = recorded; me.recorded_members = record.members; check()
#endif
}

active [N] proctype host() {
  d_step { if :: _pid == 0 -> record.members = 1; promote() :: else fi };
end:
  do
  /* The agent is interrupted, alone or with its server. */
  :: d_step { faults < FAULTS && (me.barrier != NONE || me.progress != 0) -> interrupt() }
  :: d_step { faults < FAULTS && me.role != stopped -> interrupt(); me.role = stopped; me.source = NONE; written[_pid] = 0 }
  :: d_step { me.role == stopped && me.progress == 0 -> me.role = standby }

  /* Clients and replication */
  :: d_step {
       me.role == primary && commits < COMMITS ->
       me.commits = me.commits | BIT(commits); written[_pid] = written[_pid] | BIT(commits); commits++
     }
  :: d_step { me.role == standby && record.primary_node != _pid && me.source != record.primary_node -> me.source = record.primary_node }
  :: d_step {
       me.source != NONE && server[me.source].role != stopped && me.commits != server[me.source].commits &&
       INCLUDES(server[me.source].commits, me.commits) -> me.commits = server[me.source].commits
     }
  :: d_step {
       written[_pid] != 0 ->
       holders = written[_pid];
       EACH(i) { holders = (HAS(me.effective, i) -> holders & server[i].commits : holders) };
       acknowledged = acknowledged | holders; written[_pid] = written[_pid] & ~holders;
       check()
     }
  :: d_step { me.role == primary && me.effective != me.configured -> me.effective = me.configured }

  /* A write of the record takes effect, however late. */
  :: d_step {
       HAS(senders, _pid) && changes < CHANGES ->
       record.primary_node = _pid; record.members = sent[_pid].members; record.candidates = sent[_pid].candidates;
       advance(); check()
     }

  /* The primary's agent */
  STEPS_FOR(OTHER(1))
#if N > 2
  STEPS_FOR(OTHER(2))
#endif
  :: d_step { LEADS && me.configured != AWAITED -> configure(AWAITED) }
#ifdef NO_CONFIRMATION
  :: d_step { LEADS && me.barrier == NONE && me.configured != 0 -> me.barrier = me.commits }
#else
  :: d_step { LEADS && me.barrier == NONE && me.configured != 0 && me.effective == me.configured -> me.barrier = me.commits }
#endif

  /* A promotion */
  :: d_step { MAY_PROMOTE -> record_promotion(0) }
  :: d_step { MAY_PROMOTE -> record_promotion(255) }
#ifdef NO_LIST
  :: d_step { me.progress == recorded -> promote() }
#else
  :: d_step { me.progress == recorded -> me.effective = me.recorded_members & ~SELF; configure(me.effective); me.progress = listed }
  :: d_step { me.progress == listed -> promote() }
#endif

  /* may_resume(). The recorded primary starts as writable, and so keeps its unlogged tables. */
#ifdef UNRECORDED_RESUME
  :: d_step { MAY_RESUME -> configure(0); me.effective = 0; promote() }
#else
  :: d_step { MAY_RESUME && changes < CHANGES -> record_promotion(0) }
#endif

  /* may_replace_data(). The server is stopped first. A rewind or a copy may end at any point. */
#ifdef REPAIR_CANDIDATE
  :: d_step { me.role == stopped && me.progress == 0 && !HAS(record.members, _pid) -> me.progress = may_repair }
#else
  :: d_step { me.role == stopped && me.progress == 0 && !HAS(record.members | record.candidates, _pid) -> me.progress = may_repair }
#endif
  :: d_step { me.progress == may_repair -> me.commits = 0; me.progress = 0; check() }
  od
}
