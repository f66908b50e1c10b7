/** The README's picture is the screen of a real session. `UPDATE_GOLDEN=1` draws it again. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t from 'tap';
import { CRM } from '../../harness/crm.js';
import { CHECKOUT, readPage } from '../../harness/examples.js';
import { haveTerminals, NO_TERMINALS, Terminal } from '../../harness/pty.js';
import { startTutorialLab } from './tutorials.js';

const PICTURE = 'docs/shell.svg';
const COLUMNS = 100;
const CELL_WIDTH = 8.5;
const LINE_HEIGHT = 19;
const MARGIN = 16;

function svg(lines: readonly string[]): string {
  const width = COLUMNS * CELL_WIDTH + 2 * MARGIN;
  const height = lines.length * LINE_HEIGHT + 2 * MARGIN;
  const texts = lines.map((line, at) => {
    const text = line.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll(' ', '\u00a0');
    return `<text x="${MARGIN}" y="${MARGIN + 14 + at * LINE_HEIGHT}">${text.replace(/^.*crm\(.*?#/, '<tspan fill="#7ee787">$&</tspan>')}</text>\n`;
  });
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" font-family="monospace" font-size="14" fill="#e6edf3">
<rect width="100%" height="100%" rx="8" fill="#161b22"/>\n${texts.join('')}</svg>\n`;
}

t.test(PICTURE, { skip: !haveTerminals() && NO_TERMINALS }, async (t) => {
  const { directory, env } = await startTutorialLab(t);
  const terminal = new Terminal([...CRM, 'lab', 'sh', 'node1', 'crm', 'configure'], {
    env,
    cwd: directory,
    columns: COLUMNS,
  });
  t.teardown(() => terminal.close());
  await terminal.shows(/configure# ?$/);
  await terminal.dialogue(
    ['location home web inf: node2\r', /staged.*# ?$/],
    ['impact\r', /Total: .*# ?$/s],
    ['rsc_defaults m\t\t', /over false\./],
  );
  // The prompt has the name of this host.
  const screen = terminal.drawn
    .join('\n')
    .trimEnd()
    .replace(/\(live\/.*?\)/g, '(live/node1)');
  const picture = svg(screen.split('\n'));
  if (process.env['UPDATE_GOLDEN']) writeFileSync(join(CHECKOUT, PICTURE), picture);
  const linesOf = (text: string) =>
    text
      .replace(/ y="\d+"|database:\d/g, '')
      .split('\n')
      .sort();
  t.same(linesOf(picture), linesOf(readPage(PICTURE)));
});
