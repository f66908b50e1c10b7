/** No tool drops one of two commands in silence. */
import { writeFileSync } from 'node:fs';
import t from 'tap';
import type { Command } from '../../../lib/command/command.js';
import { parseArgs } from '../../../lib/os/arguments/parse.js';
import { TOOLS } from '../../../tools/registry.js';
import { pairs, primitive } from '../../harness/cib.js';
import { CibFile } from '../../harness/cib-file.js';
import { onlineCib, SteppedCluster } from '../../harness/stepped-cluster.js';

const COMMAND_GROUPS = /^(?:commands?|queries|modes|definition|fence|locations|advanced)$/;

/** The commands of the tools whose help has no group for them. */
const UNGROUPED: Readonly<Record<string, string>> = {
  'corosync-cfgtool': 'status nodes reload reopen kill address shutdown',
  'corosync-cmapctl': 'get set delete delete-prefix load track track-prefix clear',
  'corosync-quorumtool': 'status list',
  crm_diff: 'new patch',
  crm_error: 'exit rc',
  crm_mon: 'one-shot daemonize',
  crm_simulate: 'live-check xml-file xml-pipe profile',
  crm_verify: 'live-check xml-file xml-pipe xml-text',
  'cts-exec-helper': 'is-running api-call',
  pacemakerd: 'features shutdown dismiss-sbd',
};
/** These have one command, take it as an argument or, like ipvsadm, refuse a second. */
const WITHOUT_CHOICE =
  /^(?:cibsecret|corosync-(?:cpgtool|keygen)|crm_exporter|dlm_stonith|fence_\w+|ipvsadm|ldirectord)$/;

const TICKET_CHANGE = '(?:grant|revoke|standby|activate|set-attr|delete-attr)';
/** The pairs, in alphabetical order, of which both take effect. */
const COMBINED = [
  /^crm_resource .*\b(?:expired|lifetime|promoted)\b/,
  /^crm_resource (?:ban|move|clear|cleanup|refresh|fail|restart|delete|(?:set|delete)-parameter|set-property) wait$/,
  new RegExp(`^crm_ticket (?!grant revoke|activate standby)${TICKET_CHANGE} ${TICKET_CHANGE}$`),
  /^crm_master promote update$/,
  /^iso8601 (?!date now)/,
];

const tools = await Promise.all(Object.values(TOOLS).map((load) => load()));

const commandsOf = ({ name, options }: Command): string[] =>
  UNGROUPED[name]?.split(' ') ?? Object.keys(options).filter((each) => COMMAND_GROUPS.test(options[each]?.group ?? ''));

const pairsOf = (tool: string, names: readonly string[]): [string, string][] =>
  names
    .flatMap((first) => names.map((second): [string, string] => [first, second]))
    .filter(([first, second]) => first !== second)
    .filter((pair) => !COMBINED.some((each) => each.test(`${tool} ${pair.toSorted().join(' ')}`)));

function wordOf({ options }: Command, name: string, value = '1'): string {
  const { kind, values } = options[name] ?? {};
  return kind === 'value' ? `--${name}=${values?.[0] ?? value}` : `--${name}`;
}

for (const tool of tools) {
  t.test(`${tool.name} warns for every pair of its commands`, async (t) => {
    const names = commandsOf(tool);
    t.equal(names.length === 0, WITHOUT_CHOICE.test(tool.name), 'its commands are known');
    const warningsFor = (...words: string[]) => tool.ignored?.(parseArgs(tool.options, words)) ?? [];
    const silent = pairsOf(tool.name, names).filter(
      (pair) => warningsFor(...pair.map((name) => wordOf(tool, name))).length !== 1,
    );
    t.same(silent, []);
    t.same(
      names.flatMap((name) => warningsFor(wordOf(tool, name), wordOf(tool, name))),
      [],
      'a mere repetition',
    );
  });
}

const CIB = onlineCib({
  resources: primitive('a', pairs('instance_attributes', 'own', { x: 'old' })),
  nodes: `<node id="n1" uname="n1">${pairs('instance_attributes', 'set', { x: 'old' })}</node><node id="n2" uname="n2"/>`,
});

/** The tools that work on a file, with their other arguments and the commands to run. */
const ON_A_FILE: readonly (readonly [tool: string, line: string, commands: string])[] = [
  ['cibadmin', '--force --xml-text <primitive\tid="a"\tdescription="d"/>', 'query bump modify delete md5-sum'],
  ['crm_attribute', '--node n1 --name x', 'query update delete list-options'],
  ['crm_master', '--node n1 --resource a', 'query update delete'],
  ['crm_resource', '-r a -N n1 -v new', 'ban move clear locate get-parameter set-parameter delete-parameter'],
  ['crm_standby', '--node n1', 'query update delete on off'],
  ['crm_ticket', '--ticket t --force', 'info raw grant revoke standby cleanup'],
  ['crm_verify', '', 'live-check xml-pipe xml-text'],
];

for (const [name, line, commands] of ON_A_FILE) {
  t.test(`${name} behaves as if the option that it names were absent`, async (t) => {
    const tool = tools.find((each) => each.name === name) as Command;
    const file = new CibFile({});
    t.teardown(() => file.remove());
    const outcomeOf = async (...options: string[]) => {
      writeFileSync(file.path, CIB);
      const words = options.map((each) => wordOf(tool, each, 'x'));
      const ran = await file.run(tool, `${line} ${words.join(' ')}`, { stdin: '<cib/>', now: new Date(1e12) });
      return { ...ran, cib: file.text.replace(/cib-last-written="[^"]*"/, '') };
    };
    for (const pair of pairsOf(name, commands.split(' '))) {
      const both = await outcomeOf(...pair);
      const [warning = '', ignored] = /^\S+: warning: --(\S+) is ignored: .*\n/.exec(both.stderr) ?? [];
      const alone = await outcomeOf(...pair.filter((each) => each !== ignored));
      t.ok(ignored, pair.join(' '));
      t.same(both, { ...alone, stderr: warning + alone.stderr }, pair.join(' '));
    }
  });
}

t.test('two settings on one line', async (t) => {
  const cluster = new SteppedCluster(t.testdir(), CIB);
  for (const [line, option] of [
    ['crm_resource -r a -p x -v 1 -p y -v 2', 'set-parameter'],
    ['crm_attribute -n x -v 1 -n y -v 1', 'name'],
  ] as const)
    t.match(await cluster.run(line), { status: 0, output: `--${option} is given more than once` }, line);
});

t.test('crm_resource makes the change and then waits', async (t) => {
  const cluster = new SteppedCluster(t.testdir(), CIB);
  for (const [words, running] of [
    ['--ban --wait', ['a@n2']],
    ['--wait --move --node n1', ['a@n1']],
    ['--meta --set-parameter target-role --parameter-value Stopped --wait', []],
  ] as const) {
    const { status, output } = await cluster.run(`crm_resource --resource a ${words}`);
    t.same([status, [...cluster.running]], [0, running], words);
    t.notMatch(output, 'is ignored');
  }
  t.match(await cluster.run('crm_resource --resource b --ban --wait'), { status: 105 });
});

t.test('on a file, crm_resource makes the change and does not wait', async (t) => {
  const file = new CibFile({});
  t.teardown(() => file.remove());
  writeFileSync(file.path, CIB);
  const tool = await TOOLS['crm_resource']?.();
  t.match(await file.run(tool as Command, '-r a --ban -N n1 --wait'), { code: 0, stderr: '--wait is ignored' });
  t.match(file.text, 'cli-ban-a-on-n1');
});
