/** When a replica may send a change again that came back to it during a round. */

import t from 'tap';
import type { ReplicationEvent } from '../../../../daemon/cib/replication/events.js';
import { Replication } from '../../../../daemon/cib/replication/replication.js';
import type { GroupMember } from '../../../../lib/clients/membership/membership.js';
import { PLAIN_REPORT } from './report.js';

const ONE = { node: 1, pid: 101 };
const TWO = { node: 2, pid: 102 };
const SELF = { node: 3, pid: 103 };
const FOUR = { node: 4, pid: 104 };
const STATE = {
  ...PLAIN_REPORT,
  quorateEpoch: 1,
  hadQuorum: false,
  version: { adminEpoch: 0, epoch: 1, numUpdates: 0 },
  digest: 'same',
  sequence: 0,
  configurationTerm: 0,
  companions: 0,
  term: 0,
  establishedTerm: 0,
};

/** What becomes of a change that came back after nodes 1 and 2 had returned, if the members then change like this. */
function outcome(change?: { members: GroupMember[]; joined: GroupMember[] }) {
  const replica = new Replication<string>(SELF, 0, 0);
  const events: ReplicationEvent<string>[] = [
    { kind: 'changed', members: [ONE, TWO, SELF], joined: [SELF] },
    { kind: 'changed', members: [SELF], joined: [] },
    { kind: 'changed', members: [ONE, TWO, SELF], joined: [ONE, TWO] },
    { kind: 'received', from: SELF, message: { kind: 'update', update: 'increment' } },
  ];
  if (change) events.push({ kind: 'changed', ...change });
  for (const from of change?.members ?? [ONE, TWO, SELF])
    events.push({ kind: 'received', from, message: { kind: 'state', state: STATE } });
  return events
    .flatMap((event) => replica.step(event))
    .filter((effect) => effect.kind === 'uncertain' || (effect.kind === 'send' && effect.message.kind === 'update'))
    .map((effect) => effect.kind);
}

t.same(outcome(), ['send'], 'all members were in the round, so none has performed it');
t.same(outcome({ members: [ONE, TWO, SELF], joined: [ONE, TWO] }), ['uncertain'], 'a missed merge is replayed');
t.same(outcome({ members: [ONE, SELF], joined: [] }), ['uncertain'], 'a member leaves before it can replay the merge');
t.same(outcome({ members: [ONE, TWO, SELF, FOUR], joined: [FOUR] }), ['uncertain'], 'a join starts their round first');
