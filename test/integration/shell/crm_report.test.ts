import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import t from 'tap';
import { allOptions } from '../../../lib/command/help.js';
import { parseArgs, UsageError } from '../../../lib/os/arguments/parse.js';
import { crmReport, reportWords } from '../../../shell/crm_report.js';
import { MAIN } from '../../harness/crm.js';
import { SMALL } from '../../shell/harness.js';

const words = (...args: string[]): string => {
  const given = parseArgs(allOptions(crmReport), args);
  return reportWords(given as Parameters<typeof reportWords>[0], false).join(' ');
};

const CALLS: [args: string[], words: string][] = [
  [['-f', '2026-9-5 13:05:00', '-t', '14:00:00', 'outage'], '-f 2026-9-5 13:05:00 -t 14:00:00 -s outage'],
  [['-f', 'report.tar.bz2'], '-s report.tar.bz2'],
  [['-f', '13:00', '--dest', '/tmp/x'], '-f 13:00 -s /tmp/x'],
  [['-n', 'a b', '-n', 'c', '-l', '/var/log/x', '-M', '-d'], '-n a b -n c -E /var/log/x -d -M -s'],
  [['--sos-mode', '-C', '-D', '3', '-p', 'usern.*'], '-p usern.* -S -s'],
  [['-e', 'ssh -p 2222', '-u', 'me'], '-u me -X -p -X 2222 -s'],
];

for (const [args, expected] of CALLS) {
  t.test(`crm_report ${args.join(' ')}`, async (t) => {
    t.equal(words(...args), expected);
  });
}

t.test('a remote shell other than ssh is refused', async (t) => {
  t.throws(() => words('-e', 'rsh -x'), UsageError);
});

t.test('it collects the CIB of this node', async (t) => {
  const cwd = t.testdir({ 'cib.xml': SMALL });
  const env = { ...process.env, HOME: cwd, METRONOME_DIR: cwd, METRONOME_NODE: 'alpha', CIB_file: `${cwd}/cib.xml` };
  execFileSync(process.execPath, [MAIN, 'crm_report', '-S', '-M', '-d', '--dest', 'out'], { cwd, env, stdio: 'pipe' });
  t.match(readFileSync(`${cwd}/out/alpha/cib.xml`, 'utf8'), 'id="vip"');
});
