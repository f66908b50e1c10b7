/** The attribute manager writes its values back whenever a command changes the status. */
import t from 'tap';
import type { Attributes } from '../../../../lib/clients/attributes/attributes.js';
import { cibadmin } from '../../../../tools/cibadmin/main.js';
import { invoke } from '../../../harness/invoke.js';
import { bench } from '../../../shell/harness.js';
import { startSite } from '../../lib/editing/shadow/site.js';

t.test('the attribute manager has no chance to revert a change of standby', async (t) => {
  const { home, env, crm } = await startSite(t);
  await crm('configure property stonith-enabled=false');
  await crm('configure node 1: n1');
  const stored = async (section: string) => {
    const { stdout } = await invoke(cibadmin, ['--query', '--xpath', `//${section}//nvpair[@name='standby']`], { env });
    return /value="(\w+)"/.exec(stdout)?.[1] ?? 'unset';
  };
  const seen: string[] = [];
  const update: Attributes['update'] = async ([change]) => {
    seen.push(`${change?.value ?? 'unset'} with status ${await stored('status')}, nodes ${await stored('nodes')}`);
  };
  const daemons = { attributes: async () => ({ update, close() {} }) } as never;
  const { run, session } = bench(home, { env, outside: { daemons } });
  for (const [line, expected] of [
    ['standby n1 reboot', 'on with status unset, nodes unset'],
    ['online n1', 'unset with status on, nodes unset'],
    ['standby n1 reboot', 'on with status unset, nodes unset'],
    // The node must not be online in between.
    ['standby n1', 'unset with status unset, nodes on'],
    ['standby n1 reboot', 'on with status unset, nodes on'],
    ['standby n1', 'unset with status unset, nodes on'],
  ] as const) {
    t.ok(await run(`node ${line}`));
    t.same(seen.splice(0), [expected], line);
  }
  await session.close();

  for (const line of ['role reader read xpath:/cib', 'acl_target nobody reader', 'property enable-acl=true'])
    await crm(`configure ${line}`);
  const reader = bench(home, { env: { ...env, CIB_user: 'nobody' }, outside: { daemons } });
  t.notOk(await reader.run('node standby n1 reboot'));
  t.match(reader.output(), 'Permission denied');
  t.same(seen, [], 'it hears nothing of a refused change');
  await reader.session.close();
});
