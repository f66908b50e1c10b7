/** The connection ends before and after each write of a command. No write is repeated, and the status tells the truth. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CRM } from '../../harness/crm.js';
import { eventually } from '../../harness/eventually.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../harness/pty.js';
import { startWorkstation } from './lab.js';
import { setUp } from './law.js';

const CUTTER = `${process.execPath} ${join(import.meta.dirname, 'cutter.js')}`;

/** Each with the line that reverts it. */
const LINES = [
  ['configure property batch-limit=3', 'configure property batch-limit=0'],
  ['--rollback-on-failure configure property batch-limit=4', 'configure property batch-limit=0'],
  ['resource restart app', ''],
  ['resource move app node2 --clear', 'resource move app node1 --clear'],
  ['node status-attr node1 set load 1', 'node status-attr node1 delete load'],
  ['resource refresh web node2', ''],
] as const;

t.test('a lost connection', async (t) => {
  const { onNode, quickly, env, ssh, agents } = await startWorkstation(t);
  await setUp(t, { onNode, remotely: quickly, agents });
  await onNode('$CRM -w configure property batch-limit=0');
  await onNode('$CRM -w resource meta app set resource-stickiness 200');
  const configuration = () => onNode('crm_resource --wait; $CRM configure show');
  const original = await configuration();

  for (const [line, revert] of LINES)
    await t.test(line, async (t) => {
      for (let count = 1; ; count++)
        for (const when of ['before', 'after']) {
          rmSync(join(ssh, 'logins'), { force: true });
          const output = await quickly(
            `SSH_FILTER='${CUTTER} ${count} ${when}' $CRM ${line}; echo "status $?"; wc -l < ${ssh}/logins`,
          );
          const wasCut = output.includes('CUT');
          t.match(output, wasCut ? /may be in effect.*status 3\n1\n$/s : /status 0\n1\n$/, `${when} write ${count}`);
          if (count === 1 && when === 'before') t.same([wasCut, await configuration()], [true, original]);
          // The cluster ends the leases, and the line that reverts waits for the end of a trial.
          if (revert) await onNode(`$CRM --queue ${revert}`);
          await eventually('the configuration is as before', async () => (await configuration()) === original);
          if (!wasCut) return;
        }
    });

  await t.test('keeps the staged edits at the prompt', { skip: !haveTerminals() && NO_TERMINALS }, async (t) => {
    const terminal = new Terminal(CRM, {
      env: { ...env, SSH_FILTER: `${CUTTER} 1 before` },
      cwd: env.HOME,
      columns: 200,
    });
    t.teardown(() => terminal.close());
    await terminal.shows(/crm\(live\/\S+@node1\)# $/);
    await terminal.dialogue(['configure\r', /configure# $/], ['property batch-limit=6\r', /\[1 staged\] .*# $/]);
    writeFileSync(join(ssh, 'down'), '');
    await terminal.dialogue(['commit\r', /may be in effect.*\[1 staged, unreachable\] .*# $/s]);
    rmSync(join(ssh, 'down'));
    await terminal.shows(/\[1 staged\] [^\n]*# $/);
    t.equal(await configuration(), original, 'the new connection does not repeat the write');
  });
});
