/** `max-fail-ignore` against real daemons, with an agent whose monitor hangs as often as a file says. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { startLab } from '../../harness/lab-shell.js';

const agent = (directory: string): string => `#!/bin/sh
cd '${directory}'
case $1 in
meta-data) echo '<resource-agent name="Slow"><version>1.0</version><parameters/><actions/></resource-agent>' ;;
start) touch "running-$OCF_RESKEY_CRM_meta_on_node"; echo start >> starts ;;
stop) rm -f "running-$OCF_RESKEY_CRM_meta_on_node" ;;
monitor)
  [ -e "running-$OCF_RESKEY_CRM_meta_on_node" ] || exit 7
  hangs=$(cat hangs)
  [ "$hangs" -gt 0 ] || exec touch healthy
  echo $((hangs - 1)) > hangs.new; mv hangs.new hangs; exec sleep 60 ;;
esac
`;

t.test('two timeouts are ignored, and three restart the resource', async (t) => {
  const { directory, env, sh } = await startLab(t, 2);
  const provider = join(env.METRONOME_LAB, 'ocf', 'resource.d', 'test');
  mkdirSync(provider, { recursive: true });
  writeFileSync(join(provider, 'Slow'), agent(directory), { mode: 0o755 });
  const run = async (script: string): Promise<string> => {
    const { status, output } = await sh(`cd $T; ${script}`);
    if (status !== 0) throw new Error(`${script}\n${output}`);
    return output;
  };
  const until = (condition: string): string => `timeout 60 sh -c 'until ${condition}; do sleep 0.1; done'`;
  await run(`echo 2 > hangs; crm configure <<END
primitive power stonith:fence_lab
primitive db ocf:test:Slow op monitor interval=1s timeout=2s op_meta max-fail-ignore=2
location home db 100: node2
commit
END
${until('[ -e healthy ]')}`);
  t.equal(await run('cat starts'), 'start\n');
  t.match(await run('crm resource failcount db show node2'), 'value=0');
  const ignored = 'node2: monitor failure of db ignored (2 of max-fail-ignore=2): timed out';
  t.match(await run('crm resource why db'), ignored);
  t.match(await run('pcs resource why db'), ignored);
  t.match(await run('crm history events'), ignored);
  t.match(await run('crm audit resources'), 'detection takes up to 9s');
  // The timeouts are errors.
  t.match(await sh('crm cluster health --cib-only'), { status: 1, output: 'within 9s [monitor-tolerance]' });

  await run(`echo 3 > hangs; ${until('[ $(wc -l < starts) = 2 ]')}; crm_resource --wait`);
  t.match(await run('crm resource failcount db show node2'), 'value=1');
  const incidents = await run('crm history refresh; crm history why db');
  const bound = Number(/up to ([\d.]+)s before detection/.exec(incidents)?.[1]);
  t.ok(bound >= 9, `the bound of ${bound}s covers three intervals and timeouts`);

  const create = (words: string) => sh(`crm configure primitive other ocf:metronome:Dummy op monitor ${words}`);
  t.match(await create('interval=9s op_meta max-fail-ignore=two'), { status: 1, output: "invalid value 'two'" });
  t.match(await create('interval=9s max-fail-ignore=2'), { output: 'only as a meta attribute of an operation' });
});
