import { mkdirSync, writeFileSync } from 'node:fs';
import t from 'tap';
import { EVERYDAY_WORDS } from '../../shell/everyday-words.js';
import { bench } from './harness.js';

const directory = t.testdir();
mkdirSync(`${directory}/ocf/resource.d/test`, { recursive: true });
const AGENT = '#!/bin/sh\n<shortdesc lang="en">\nManages a PostgreSQL database\n</shortdesc><parameter name="x">';
writeFileSync(`${directory}/ocf/resource.d/test/pgsql`, AGENT, { mode: 0o755 });
const { run, output } = bench(directory, { env: { OCF_ROOT: `${directory}/ocf` } });

async function printed(line: string): Promise<string> {
  await run(line);
  return output();
}

const ANSWERS: Readonly<Record<string, RegExp>> = {
  'help rollback': /^ {2}cib undo .*cib restore /s,
  'help Dry-Run': /^ {2}--dry-run .*cib plan /s,
  'help --dry-run': /^ {2}--dry-run /,
  'help postgres': /ra info ocf:test:pgsql +Manages a PostgreSQL database/,
  'help wait': /--wait .*expect .*options wait /s,
  'help formulas': /help TimeoutFormulas/,
  'help TimeoutFormulas': /msgwait >= 2 \* watchdog/,
  'help sequential': /help Resourcesets/,
  'ra info pacemaker-fenced': /pcmk_host_map/,
  'ra info pacemaker-based': /enable-acl/,
  'ra info pacemaker-controld': /dc-deadtime/,
  'ra info pacemaker-schedulerd': /no-quorum-policy/,
};

t.test('answers', async (t) => {
  for (const [line, answer] of Object.entries(ANSWERS)) t.match(await printed(line), answer, line);
});

t.test('every everyday word leads to all its commands', async (t) => {
  for (const [words, names] of Object.entries(EVERYDAY_WORDS)) {
    for (const word of words.split(', ')) {
      const text = await printed(`help ${word}`);
      t.same(
        names.filter((name) => !text.includes(`  ${name}  `)),
        [],
        word,
      );
    }
  }
});
