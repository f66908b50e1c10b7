import { mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Test } from 'tap';
import { emptyCib } from '../../../../../cib/document/empty.js';
import { serialize } from '../../../../../cib/xml/serialize.js';
import { runningLabs } from '../../../../../lib/lab/processes.js';
import { runBuiltCrm } from '../../../../harness/crm.js';

/** A CIB file and a test file for `crm test --lab`. */
export async function prepare(t: Test, configuration: string, tests: string) {
  const directory = mkdtempSync(join(tmpdir(), 'lab-test-'));
  t.teardown(() => rmSync(directory, { recursive: true, force: true }));
  const file = join(directory, 'failover.test');
  const source = join(directory, 'cluster.crm');
  const env = { HOME: directory, TMPDIR: join(directory, 'tmp'), CIB_file: join(directory, 'cib.xml') };
  mkdirSync(env.TMPDIR, { mode: 0o700 });
  writeFileSync(env.CIB_file, serialize(emptyCib()));
  writeFileSync(source, configuration);
  writeFileSync(file, tests);
  await runBuiltCrm(env, ['--force', 'configure', 'load', 'update', source]);
  return {
    env,
    file,
    crm: (...words: string[]): Promise<{ stdout: string; stderr: string; code?: number }> =>
      runBuiltCrm(env, words).catch((error) => error),
    runningLabs: () => runningLabs().filter((lab) => lab.startsWith(directory)),
    labFiles: () => readdirSync(env.TMPDIR).filter((name) => name.startsWith('crm-lab-')),
  };
}

/** The statements after a line `# false` must fail, and no others. */
export async function checkVerdicts(t: Test, configuration: string, steps: string): Promise<void> {
  const text = `scenario test\n${steps}\n`;
  const { crm, file, runningLabs, labFiles } = await prepare(t, configuration, text);
  const { stdout, stderr, code = 0 } = await crm('test', '--lab', file);
  const lines = text.split('\n').map((line) => line.trim());
  const expected = lines.flatMap((line, at) => (lines[at - 1] === '# false' ? `${at + 1}: ${line}` : []));
  t.same(stdout.match(/(?<=failover\.test:).*/g) ?? [], expected, 'failed statements', { stdout, stderr });
  t.equal(code, expected.length > 0 ? 1 : 0);
  t.same([runningLabs(), labFiles()], [[], []], 'nothing is left');
}
