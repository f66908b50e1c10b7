import { writeFileSync } from 'node:fs';
import t from 'tap';
import { runScript } from '../../shell/batch.js';
import { bench, SMALL } from './harness.js';

for (const [script, prints] of [
  ['cib use typo; cib use --help; resource stop vip', /3: script stopped/],
  ['cib use typo; cib use "--help"; resource stop vip', /3: script stopped/],
  ['cib use -x typo; resource stop vip', /2: script stopped/],
  ['cib use typo; resource stop vip', /2: script stopped/],
  ['cib new old; # comment; ; configure; configure delete web; commit', /5: script stopped/],
  ['configure; cib import missing.xml; delete web', /3: script stopped/],
  ['cib new old; cib reset old; cib use old; resource stop vip; configure show vip', /target-role=Stopped/],
  ['cib use typo; ls; help up; options sort-elements no; resource stop vip', /5: script stopped/],
] as const) {
  t.test(`a failed switch protects the live CIB: ${script}`, async (t) => {
    const directory = t.testdir();
    const { run, session, output, saved } = bench(directory);
    t.ok(await run('cib new old', 'cib use live'));
    writeFileSync(`${directory}/script`, script.replaceAll('; ', '\n'));
    t.equal(await runScript(session, `${directory}/script`), 1);
    t.match(output(), prints);
    t.equal(saved(), SMALL);
  });
}
