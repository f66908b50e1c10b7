import t from 'tap';
import { readAccounts, withNameService } from '../../../lib/os/accounts.js';
import { cachingNameService } from '../../../lib/os/name-service.js';

const LOCAL = readAccounts('hacluster:x:189:189::/:/bin/false\n', 'haclient:x:189:\n');
const DIRECTORY: Readonly<Record<string, string>> = {
  'passwd 5001': 'user7:*:5001:5000::/home/user7:/bin/sh\n',
  'group 5000': 'staff:*:5000:\n',
  'group 7': 'other:*:7:\n',
  'initgroups user7': 'user7                 189\n',
};

t.test('users and memberships of a directory service', async (t) => {
  const accounts = withNameService(LOCAL, (database, key) => DIRECTORY[`${database} ${key}`] ?? '');
  const user = accounts.byUid(5001);
  t.same(user && accounts.groupsOf(user), ['staff', 'haclient']);
  t.equal(accounts.byName('5001'), undefined, 'a uid is not accepted as a name');
});

t.test('results expire, and a service that hangs is not asked for a while', async (t) => {
  let now = 0;
  let lookups = 0;
  let hangs = false;
  const lookUp = (database: string, key: string) => {
    lookups++;
    return hangs ? undefined : DIRECTORY[`${database} ${key}`];
  };
  const accounts = withNameService(
    LOCAL,
    cachingNameService(lookUp, () => now),
  );
  const at = (time: number) => {
    now = time;
    return [accounts.byUid(5001)?.name, lookups];
  };
  t.same(
    [at(0), at(4999)],
    [
      ['user7', 1],
      ['user7', 1],
    ],
  );
  hangs = true;
  t.same(
    [at(5000), at(34_999)],
    [
      [undefined, 2],
      [undefined, 2],
    ],
  );
  t.equal(accounts.byUid(189)?.name, 'hacluster');
  hangs = false;
  t.same(at(35_000), ['user7', 3]);
});
