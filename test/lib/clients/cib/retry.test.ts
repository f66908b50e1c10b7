import t from 'tap';
import type { Version } from '../../../../cib/operations/request.js';
import { CibError, type ErrorCode } from '../../../../cib/result/error.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { retrying } from '../../../../lib/clients/cib/retry.js';
import { PacemakerCib } from '../../../../lib/clients/pacemaker/cib.js';
import { changeCib } from '../../../../lib/editing/workspace/change.js';

type OtherWriter = (version: Version) => Version;

const idle: OtherWriter = (version) => version;
const commits: OtherWriter = (version) => ({ ...version, epoch: version.epoch + 1, numUpdates: 0 });
const updatesStatus: OtherWriter = (version) => ({ ...version, numUpdates: version.numUpdates + 1 });
const losesStatus: OtherWriter = (version) => ({ ...version, numUpdates: version.numUpdates - 1 });

/** A CIB that refuses some writes, while another writer acts before each refusal. */
function refusing(refusals: number, code: ErrorCode, other: OtherWriter) {
  const cib = {
    version: { adminEpoch: 0, epoch: 7, numUpdates: 4 },
    writes: 0,
    async write(): Promise<string> {
      if (++cib.writes > refusals) return 'written';
      cib.version = other(cib.version);
      throw new CibError(code, 'refused');
    },
  };
  return cib;
}

const writeTo = (cib: ReturnType<typeof refusing>) =>
  retrying(
    async () => ({ version: cib.version }),
    async () => cib.write,
  ).catch(({ message }: Error) => message);

t.test('a write is repeated only if a change of the CIB explains its refusal', async (t) => {
  for (const [code, other, expected] of [
    ['old_data', commits, 'written'],
    ['old_data', updatesStatus, 'written'],
    ['old_data', idle, 'refused'],
    ['diff_failed', commits, 'written'],
    ['diff_failed', losesStatus, 'written'],
    ['diff_failed', updatesStatus, 'refused'],
    ['diff_failed', idle, 'refused'],
    ['EACCES', commits, 'refused'],
  ] as const)
    t.equal(await writeTo(refusing(1, code, other)), expected, `${code}, ${other.name}`);
});

t.test('a write outlasts a burst of other writes, but not an endless stream', async (t) => {
  t.equal(await writeTo(refusing(400, 'old_data', commits)), 'written');
  t.match(await writeTo(refusing(Infinity, 'old_data', commits)), /1000 attempts; nothing was changed/);
});

t.test('a command that keeps trying says so, and ends', async (t) => {
  for (const [refusals, lines, outcome] of [
    [9, 0, /^written$/],
    [30, 1, /^written$/],
    [Infinity, 1, /each of 35 attempts; nothing was changed/],
  ] as const) {
    const cib = refusing(refusals, 'old_data', commits);
    const said: string[] = [];
    const onlooker = { now: () => new Date(5000 * cib.writes), warn: (text: string) => said.push(text) };
    const written = retrying(
      async () => ({ version: cib.version }),
      async () => cib.write,
      onlooker,
    );
    t.match(await written.catch(({ message }: Error) => message), outcome);
    t.equal(said.length, lines);
  }
});

t.test('a change that does not fit the CIB that was read fails at once', async (t) => {
  let epoch = 0;
  const read = async () => ({ version: { adminEpoch: 0, epoch: ++epoch, numUpdates: 0 } });
  await t.rejects(
    retrying(read, () => Promise.reject(new CibError('diff_failed'))),
    { code: 'diff_failed' },
  );
  t.equal(epoch, 1);
});

t.test('a commit on Pacemaker has one limit of attempts', async (t) => {
  for (const [refusals, other, writes, outcome] of [
    [3, commits, 4, /^true$/],
    [3, updatesStatus, 4, /^true$/],
    // The patch for the whole version, then the one for the epochs.
    [Infinity, idle, 2, /^refused; nothing was changed$/],
    [Infinity, updatesStatus, 1001, /1000 attempts; nothing was changed$/],
  ] as const) {
    const cib = refusing(refusals, 'old_data', other);
    const query = async ({ epoch, numUpdates }: Version) =>
      `<cib validate-with="none" admin_epoch="0" epoch="${epoch}" num_updates="${numUpdates}"><configuration/><status/></cib>`;
    const client = new PacemakerCib({
      user: undefined,
      run: (_name, [operation]) => (operation === '--query' ? query(cib.version) : cib.write()),
    });
    const result = changeCib(client, (root) => root.child('configuration')?.append(parseXml('<tags/>')));
    t.match(await result.then(String, ({ message }: Error) => message), outcome, other.name);
    t.equal(cib.writes, writes, other.name);
  }
});
