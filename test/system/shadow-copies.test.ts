import t from 'tap';
import { startLab } from '../harness/lab-shell.js';

t.setTimeout(600_000);
const { sh } = await startLab(t, 3);

t.test('two operators and an agent change the configuration at once, and nothing is lost', async (t) => {
  t.match(await sh('crm -w configure property fencing-enabled=false'), { status: 0 });
  const rounds = [1, 2, 3, 4, 5];
  const operator = (name: string, commit: string): string =>
    `crm cib new ${name}; for i in ${rounds.join(' ')}; do crm -c ${name} configure primitive ${name}$i ocf:metronome:Dummy; ${commit}; done`;
  // Each write checks that the one before it was not reverted.
  const agent = sh(
    `export OCF_RESOURCE_INSTANCE=database; i=0; state='crm_attribute -N node3 -l forever -n pgsql-data-status'; $state -v 0; while [ ! -e $T/done ]; do [ "$($state -Gq)" = $i ]; i=$((i + 1)); $state -v $i; attrd_updater -n lag -U $i; done; [ "$($state -Gq)" = $i ]`,
    'node3',
  );
  const runs = await Promise.all([
    sh(operator('left', 'crm cib commit left')),
    sh(operator('right', 'crm_shadow --commit right --merge'), 'node2'),
  ]);
  await sh('touch $T/done');
  for (const { status, output } of [...runs, await agent]) t.equal(status, 0, status === 0 ? 'finished' : output);
  const { output } = await sh('crm configure show');
  t.equal(output.match(/^primitive (left|right)\d/gm)?.length, 2 * rounds.length);
});
