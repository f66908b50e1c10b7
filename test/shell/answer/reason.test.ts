/** `status.reason` of the everyday commands. */

import { join } from 'node:path';
import t from 'tap';
import { isChange } from '../../../cib/operations/table.js';
import { CibError } from '../../../cib/result/error.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { withCall } from '../../../lib/clients/cib/forced.js';
import { NO_DAEMONS } from '../../../lib/command/daemons.js';
import type { Reason } from '../../../shell/answer/reason.js';
import { runScript } from '../../../shell/batch.js';
import { type Bench, bench, SMALL } from '../harness.js';
import { shop } from '../outcome/cluster.js';

const options = { format: 'json' } as const;
const under = (prefix: string, lines: string): string[] => lines.split(/\s*\|\s*/).map((line) => `${prefix} ${line}`);

/**
 * Runs the lines, which `; ` separates.
 * @returns the status of the last
 */
async function statusOf({ run, stdout }: Bench, lines: string): Promise<{ reason?: Reason; errors?: string[] }> {
  let text = '';
  for (const line of lines.split('; ')) {
    await run(line);
    text = stdout();
  }
  return JSON.parse(text).status;
}

const ON_A_FILE: Partial<Record<Reason, string[]>> = {
  'not-found': [
    ...under(
      'resource',
      `start nope | stop nope | promote nope | demote nope | manage nope | unmanage nope | maintenance nope
      | move nope beta | move vip nope | ban nope beta | clear nope | status nope | locate nope | constraints nope
      | cleanup nope | refresh nope | why nope | trace nope | untrace nope | param nope show ip
      | param nope set a 1 | meta nope set a 1 | utilization nope set a 1 | failcount vip show nope`,
    ),
    ...under(
      'node',
      `standby nope | online nope | maintenance nope | ready nope | delete nope | fence nope
      | attribute nope set a 1 | attribute alpha show nope | utilization nope set a 1`,
    ),
    ...under(
      'configure',
      `show nope | delete nope | rename nope x | set nope.params.a 1 | unset nope.params.a | group g nope | clone c nope
      | location l nope 10: alpha | order o vip nope | monitor nope 10s | modgroup nope add vip | copy nope x
      | default-timeouts nope | load update DIR/nope | apply DIR/nope | get_property nope | schema nope
      | xpath set //nope a=1 | group g vip; configure modgroup g remove web`,
    ),
    ...under('cib', 'use nope | commit nope | delete nope | plan nope | rebase nope | import DIR/nope'),
    'describe nope',
    'expect nope started',
    'expect vip started on nope',
    'get resources nope',
    'check DIR/nope',
  ],
  invalid: [
    ...under('resource', 'nonsense | stop | promote vip | move vip beta never | param vip set ip | stop "vip'),
    ...under('node', 'standby --all alpha | attribute alpha'),
    ...under(
      'configure',
      `primitive | primitive vip Dummy | rename vip web | rename vip 1/ | copy vip web | set vip.monitor.nope 1
      | set vip-on-alpha.score much | property stonith-enabled=true | xpath show //[ | apply DIR/bad.crm
      | load update DIR/bad.crm | apply DIR/unfenced.crm | apply DIR/unfenced.crm --plan
      | property stonith-enabled=true --dry-run`,
    ),
    ...under('configure; property stonith-enabled=true;', 'verify | plan | commit'),
    'nonsense',
    'get nonsense',
    'expect vip',
    'cib new live',
    'cib commit',
    'check DIR/bad.crm',
  ],
  refused: [
    ...under('cib new a;', 'cib new a | cib delete a'),
    ...under('configure', 'upgrade | apply DIR/empty.crm | load replace DIR/empty.crm'),
    'node clearstate beta',
    'configure; delete web; apply DIR/unfenced.crm',
  ],
  conflict: ['cib new a; configure set vip.ip 10.0.0.2; cib use; configure set vip.ip 10.0.0.3; cib commit a'],
  'not-connected': ['resource restart vip', 'node fence beta', 'configure confirm'],
  failed: ['expect vip started'],
};

for (const [reason, lines] of Object.entries(ON_A_FILE)) {
  t.test(reason, async (t) => {
    for (const line of lines) {
      const directory = t.testdir({
        'bad.crm': 'primitive\n',
        'empty.crm': '',
        'unfenced.crm': 'primitive web systemd:nginx\nproperty stonith-enabled=true\n',
      });
      const status = await statusOf(bench(directory, { options }), line.replaceAll('DIR', directory));
      t.equal(status.reason, reason, `${line}: ${status.reason} ${status.errors}`);
    }
  });
}

const EDITS = [
  ...under('resource', 'stop vip | ban vip beta | param vip set ip 10.0.0.2 | meta vip set priority 1'),
  ...under('node', 'standby beta | maintenance beta | attribute beta set a 1'),
  ...under('configure', 'set vip.ip 10.0.0.2 | delete web | rename web www | primitive p systemd:p'),
];
const QUERIES = ['resource status', 'node show', 'configure show', 'get resources', 'describe vip'];

const WITH_ACLS = SMALL.replace('<nvpair', '<nvpair id="acl" name="enable-acl" value="true"/>$&').replace(
  '</configuration>',
  `<acls><acl_role id="r"><acl_permission id="all" kind="read" xpath="/cib"/></acl_role>
  <acl_target id="reader"><role id="r"/></acl_target></acls>$&`,
);

t.test('a CIB that is missing or protected', async (t) => {
  const directory = t.testdir();
  const all = [...EDITS, ...QUERIES, 'expect vip started'];
  const cases: [Record<string, string>, string[], Reason][] = [
    [{ CIB_file: join(directory, 'nope') }, all, 'not-found'],
    [{ CIB_shadow: 'nope' }, all, 'not-found'],
    [{ CIB_user: 'reader' }, EDITS, 'denied'],
    [{ CIB_user: 'stranger' }, all, 'denied'],
  ];
  for (const [env, lines, reason] of cases) {
    for (const line of lines) {
      const status = await statusOf(bench(directory, { options, env, cib: WITH_ACLS }), line);
      t.equal(status.reason, reason, `${Object.keys(env)} ${line}: ${status.reason} ${status.errors}`);
    }
  }
  const outside = { cib: () => Promise.reject(new CibError('ENOTCONN')), daemons: NO_DAEMONS };
  for (const line of all) {
    const status = await statusOf(bench(directory, { options, outside, env: { CIB_file: '' } }), line);
    t.equal(status.reason, 'not-connected', `${line}: ${status.reason} ${status.errors}`);
  }
});

t.test('on a running cluster', async (t) => {
  const cases: [string, Reason | undefined][] = [
    ['resource stop web', undefined],
    ...under('--if-plan 000000000000', 'resource stop db | resource ban db n1 | --dry-run resource stop db').map(
      (line): [string, Reason] => [line, 'conflict'],
    ),
    ['--no-interrupt configure delete db', 'refused'],
    ['--no-interrupt resource restart db', 'refused'],
    ['--no-interrupt resource meta nope set a 1', 'not-found'],
    ['--no-interrupt node attribute nope set a 1', 'not-found'],
    ['--opt core.delete_running=refuse configure delete db', 'refused'],
    ['node delete n1', 'refused'],
    ['node fence n2', 'refused'],
    ['resource restart nope', 'not-found'],
    ['--opt core.idle_timeout=5 -w resource stop web', 'timeout'],
    ['--opt core.idle_timeout=5 --follow resource stop web', 'timeout'],
    ['-w resource stop other', 'failed'],
    ['--follow resource stop other', 'failed'],
    ['expect db stopped --timeout 2s', 'timeout'],
  ];
  for (const [line, reason] of cases) {
    const cluster = shop(t);
    cluster.failing.add('stop other');
    cluster.seconds.set('stop web', 15);
    const { output } = await cluster.run(`crm -o json ${line}`);
    const { status } = JSON.parse(output.slice(output.indexOf('{')));
    t.equal(status.reason, reason, `${line}: ${status.reason} ${status.errors}`);
  }
});

t.test('without quorum', async (t) => {
  for (const line of EDITS) {
    const directory = t.testdir();
    const client = await bench(directory).session.cib();
    const cib = async () =>
      withCall(client, (request) =>
        isChange(request.operation) ? Promise.reject(new CibError('no_quorum')) : client.call(request),
      );
    t.equal((await statusOf(bench(directory, { options, outside: { cib } }), line)).reason, 'refused', line);
  }
});

t.test('a missing script, in XML', async (t) => {
  const { session, stdout, file } = bench(t.testdir(), { options: { format: 'xml' } });
  await runScript(session, `${file}.nope`);
  t.equal(parseXml(stdout()).child('status')?.get('reason'), 'not-found');
});
