import t from 'tap';
import { queryingCib } from '../../shell/connection.js';
import { bench } from './harness.js';

t.test('a command that inspects may run programs and read files, but not write or copy them', async (t) => {
  const { session } = bench(t.testdir());
  const inspecting = await session.withEffect('inspects', () => session.runner());
  await t.rejects(inspecting.write(undefined, '/etc/note', 'text'), { code: 'EPERM' });
  await t.rejects(inspecting.copy('host', '/etc/note', '/etc/copy'), { code: 'EPERM' });
  t.equal(await inspecting.read(undefined, '/etc/note'), undefined);
  const acting = await session.withEffect('acts', () => session.runner());
  await acting.write(undefined, '/etc/note', 'text');
  t.equal(String(await inspecting.read(undefined, '/etc/note')), 'text');
});

t.test("a connection beside the session's only queries", async (t) => {
  const { file, saved } = bench(t.testdir());
  const before = saved();
  const client = await queryingCib({ CIB_file: file });
  t.equal((await client.call({ operation: 'query' })).output?.get('epoch'), '5');
  await t.rejects(client.call({ operation: 'bump' }), { code: 'EPERM' });
  await client.close();
  t.equal(saved(), before);
});
