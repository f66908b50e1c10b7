/** Every row of every command as a dry run, and the rows of `configure` at the prompt with every question declined. */

import t from 'tap';
import { serializePretty } from '../../../../../cib/xml/serialize.js';
import { runLine } from '../../../../../shell/run.js';
import { routeOf, runRouted } from '../../../../../shell/terminal/route.js';
import { changesBetween } from '../../../../shell/levels/commands/changes.js';
import { filesIn, prepared, ROWS } from './prepared.js';

const top = t.testdir();

/** These change the CIB, but also run programs or write files. */
const NOT_PREVIEWED = /^(script run|cibstatus|configure resume|cluster|sbd)\b/;

t.test('a dry run changes no file, and previews exactly what the command does', async (t) => {
  let previewed = 0;
  for (const { level, row } of ROWS) {
    const { session, directory, original, saved, line, output } = await prepared(top, level, row);
    if (session.stack.length > 1 || session.openWorkspace?.isChanged) continue;
    const files = filesIn(directory);
    const isUnchanged = saved() === original;
    const dry = session.fork({ dryRun: true });
    const { ok } = await runLine(dry, line);
    const printed = output();
    t.same(filesIn(directory), files, `${line} changes no file`);
    if (!row.changes?.length || !isUnchanged || row.fails || dry.stack.length > 1) continue;
    if (NOT_PREVIEWED.test(line)) {
      t.match(printed, /cannot be previewed/, line);
      continue;
    }
    t.ok(ok, `${line}: ${printed}`);
    t.match(printed, /^[-+~] [\s\S]*^Dry run: nothing was changed\.$/m, line);
    const copy = dry.previews?.copies.get('')?.cib;
    t.same(copy && changesBetween(original, serializePretty(copy)), row.changes, line);
    previewed++;
  }
  t.ok(previewed > 60, `${previewed} changes were previewed`);
});

t.test('inside configure, only a commit or an answer changes the CIB', async (t) => {
  let typed = 0;
  for (const { level, name, row } of ROWS) {
    if (!row.changes?.length || row.bench?.options?.force || name === 'commit') continue;
    const { session, saved, line, run } = await prepared(top, level, row);
    const command = line.slice(level.level.length).trim();
    // A line that begins with another level names it.
    if (!line.startsWith(level.level) || /^(maintenance|node|status)\b/.test(command)) continue;
    await run('cd /configure');
    session.prompter = async () => 'n';
    const before = saved();
    await runRouted(session, await routeOf(session, command, async () => true));
    if (name !== 'upgrade') t.equal(saved(), before, command);
    typed++;
  }
  t.ok(typed > 60, `${typed} commands were typed`);
});
