/** The calls of Ansible's ha_cluster role and of puppet-corosync to crm, with the exit codes and output that they parse. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import t, { type Test } from 'tap';
import { lineOf } from '../../shell/main.js';
import { parseCommandLine } from '../../shell/options.js';
import { cibadmin } from '../../tools/cibadmin/main.js';
import { crmDiff } from '../../tools/crm_diff.js';
import { crmShadow } from '../../tools/crm_shadow/main.js';
import { cibWith } from '../harness/cib.js';
import { invoke } from '../harness/invoke.js';
import { bench } from './harness.js';

/** The arguments of crm, its exit code, and a part of its output. */
type Call = readonly [args: string | readonly string[], code: number, expected?: string | RegExp];

/** A CIB file and its shadow copies. Each call has its own session, as a process would. */
function cluster(t: Test) {
  const directory = t.testdir({ 'cib.xml': cibWith({ nodes: '<node id="1" uname="n1"/><node id="2" uname="n2"/>' }) });
  const file = join(directory, 'cib.xml');
  const cib = (): string => readFileSync(file, 'utf8');
  async function replay(calls: readonly Call[], env: Record<string, string> = {}): Promise<void> {
    for (const [args, code, expected] of calls) {
      const { options, words, cib: shadow } = parseCommandLine(typeof args === 'string' ? args.split(' ') : args);
      const shell = bench(directory, { cib: cib(), env, options: { force: options.force } });
      await shell.run(...(shadow ? [`cib use ${shadow}`] : []), lineOf(words));
      await shell.session.disconnect();
      const output = shell.output();
      t.equal(shell.result().status, code, String(args), { output });
      if (expected) t.match(output, expected, String(args));
    }
  }
  return { directory, file, cib, replay, env: { CIB_file: file, CIB_shadow_dir: directory } };
}

const ROLE_CALLS: readonly Call[] = [
  ['--force configure property maintenance-mode=true', 0],
  ['status', 0, /\* 2 nodes configured.*Resource management is DISABLED/s],
  ['configure cib new shd --force', 0],
  ['-c shd configure property stonith-enabled=false', 0],
  ['-c shd configure rsc_defaults resource-stickiness=100', 0],
  ['-c shd configure show web', 1, 'does not exist'],
  [['-c', 'shd', 'configure', 'primitive', 'web', 'ocf:test:Agent', 'params', 'names=a b'], 0],
  ['-c shd configure primitive db ocf:test:Agent op monitor interval=10s role=Promoted', 0],
  ['-c shd configure group site web', 0],
  ['-c shd configure clone dbs db meta promotable=true', 0],
  ['-c shd configure location near site 20: n2', 0],
  ['-c shd configure colocation with-db inf: site dbs:Promoted', 0],
  ['-c shd configure order db-first Mandatory: dbs:promote site:start', 0],
  ['-c shd configure order chain Serialize: (dbs site)', 0],
  ['-c shd configure rsc_ticket tick A: site loss-policy=stop', 0],
  ['--force -c shd configure delete tick', 0],
  ['--force -c shd configure show type:property', 0, 'stonith-enabled=false'],
  ['--cib shd configure verify', 0],
];

t.test('the role builds a shadow CIB, and applies its difference', async (t) => {
  const { directory, file, cib, replay, env } = cluster(t);
  await replay(ROLE_CALLS);
  t.notMatch(cib(), '<primitive');
  const compare = () => invoke(crmDiff, ['--no-version', '--original', file, '--new', join(directory, 'shadow.shd')]);
  const { code, stdout } = await compare();
  t.equal(code, 1);
  const diff = join(directory, 'diff.xml');
  writeFileSync(diff, stdout);
  t.match(await invoke(cibadmin, ['--verbose', '--patch', '--xml-file', diff], { env }), { code: 0 });
  t.match(cib(), /value="a b".*with-rsc-role="Promoted".*first-action="promote".*sequential="false"/s);
  t.notMatch(cib(), 'rsc_ticket');
});

t.test('an empty shadow name does not select the live cluster', async (t) => {
  for (const name of ['', ' ']) t.throws(() => parseCommandLine(['-c', name, 'configure', 'erase']), /Empty value/);
  t.throws(() => parseCommandLine(['-c', '--help', 'configure', 'erase']), /Invalid value/);
});

t.test('an ambiguous abbreviation of an option names the candidates', async (t) => {
  t.throws(() => parseCommandLine(['--pro', 'x', 'status']), /Ambiguous option --pro \(--pro\w+, --pro\w+\)/);
});

t.test('Puppet loads one statement at a time, and reads the result as XML', async (t) => {
  const { directory, replay, env } = cluster(t);
  const load = (name: string, statement: string): Call => {
    writeFileSync(join(directory, name), statement);
    return [['-F', 'configure', 'load', 'update', join(directory, name)], 0];
  };
  await replay([
    ['configure property $id="cib-bootstrap-options" stonith-enabled=false', 0],
    ['configure rsc_defaults $id="rsc-options" resource-stickiness=2', 0],
    load('create', 'primitive a ocf:test:Agent op monitor interval=2s params fake=2 utilization cpu=2 '),
    ['configure show xml', 0, /^<\?xml.*<utilization .*<meta_attributes id="rsc-options"/s],
    load('change', 'primitive a ocf:test:Agent op monitor interval=3s params fake=3 '),
    load('rule', 'location l a rule $id="l-rule" 2: defined x'),
    ['configure show xml', 0, /^(?!.*(<utilization|"2s")).*interval="3s".*<rule [^>]*id="l-rule"/s],
  ]);
  t.match(await invoke(crmShadow, ['--batch', '--force', '--create', 'sh'], { env }), { code: 0 });
  await replay([load('shadowed', 'primitive b ocf:test:Agent ')], { CIB_shadow: 'sh' });
  await replay([['configure show b', 1, 'does not exist']]);
  t.match(await invoke(crmShadow, ['--force', '--commit', 'sh'], { env }), { code: 0 });
  await replay([['configure show xml', 0, '<primitive id="b"']]);
});
