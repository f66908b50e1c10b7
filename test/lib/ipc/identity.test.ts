import t from 'tap';
import { actingAs, identify } from '../../../lib/ipc/identity.js';
import { readAccounts } from '../../../lib/os/accounts.js';

const accounts = () =>
  readAccounts(
    [
      'root:x:0:0::/root:/bin/sh',
      'hacluster:x:90:90::/:/bin/false',
      'ann:x:1000:1000::/home/ann:/bin/sh',
      'bob:x:1001:90::/:/bin/sh',
      'eve:x:1002:1002::/:/bin/sh',
    ].join('\n'),
    ['root:x:0:', 'haclient:x:90:ann', 'ann:x:1000:', 'ops:x:2000:ann,bob', 'eve:x:1002:'].join('\n'),
  );

const ANN = ['ann', 'haclient', 'ops'];

/** The kernel's uid and gid, what is claimed, the daemon's uid; then user and groups, or refused. */
const CASES: [
  uid: number,
  gid: number,
  claimed: string | undefined,
  daemon: number,
  user?: string,
  groups?: string[],
][] = [
  [0, 0, undefined, 0, 'root'],
  [0, 0, 'hacluster', 0, 'hacluster'],
  [0, 0, 'ann', 0, 'ann', ANN],
  [0, 0, 'nobody-known', 0, 'nobody-known', []],
  [90, 90, undefined, 0, 'hacluster'],
  [90, 90, 'bob', 0, 'bob', ['haclient', 'ops']],
  [1000, 1000, undefined, 0, 'ann', ANN],
  [1000, 1000, 'root', 0, 'ann', ANN],
  [1001, 90, 'hacluster', 0, 'bob', ['haclient', 'ops']],
  [1002, 1002, 'root', 0],
  [1002, 1002, 'ann', 0],
  [1002, 90, 'root', 0, 'eve', ['haclient', 'eve']],
  [4711, 4711, undefined, 0],
  [4711, 90, undefined, 0, '4711', ['haclient']],
  // Whoever runs a daemon is to it what root is to the system's.
  [1002, 1002, undefined, 1002, 'root'],
  [1002, 1002, 'eve', 1002, 'root'],
  [4711, 4711, undefined, 4711, 'root'],
  [1000, 1000, 'root', 1002, 'ann', ANN],
];

t.test('peer credentials identify a client, and a privileged one may act as another user', async (t) => {
  for (const [uid, gid, claimed, daemon, user, groups] of CASES) {
    const name = `${uid}:${gid} claims ${claimed} of the daemon of ${daemon}`;
    const ask = () => actingAs(identify({ pid: 1, uid, gid }, daemon, accounts), claimed, accounts);
    if (user === undefined) t.throws(ask, { code: 'EACCES' }, name);
    else t.same(ask(), groups ? { user, groups } : { user }, name);
  }
});

t.test('the supplementary group haclient admits a process, and no such group gives it rights', async (t) => {
  const eveIn = (...groups: number[]) => identify({ pid: 1, uid: 1002, gid: 1002, groups }, 0, accounts);
  t.same(eveIn(0, 90, 2000), { uid: 1002, user: 'eve', groups: ['eve'], privileged: false });
  t.throws(() => eveIn(0, 2000), { code: 'EACCES' });
});
