import t from 'tap';
import { actionsOf, plainSettings } from '../../../shell/cluster-scripts/actions.js';
import { Catalog } from '../../../shell/cluster-scripts/catalog.js';
import { parseAssignments, resolve } from '../../../shell/cluster-scripts/parameters.js';
import type { Source } from '../../../shell/cluster-scripts/source.js';

const PARAMETERS = ['user', 'port', 'timeout', 'text'].map((name) => `<parameter name="${name}"/>`).join('');
const TYPED = `<parameter name="flag"><shortdesc>this & that</shortdesc><content type="boolean"/></parameter>
<parameter name="mode"><content type="select"><option value="a"/><option value="b"/></content></parameter>
<parameter name="delay"><content type="second"/></parameter>`;
const METADATA = `<resource-agent name="Thing"><parameters>${PARAMETERS}${TYPED}</parameters></resource-agent>`;
const AGENT = { include: [{ agent: 'Thing', name: 'own' }] };

async function expand(source: Source, ...pairs: string[]) {
  const script = await new Catalog([], new Map([['own', { version: 2.2, ...source }]]), async () => METADATA).load(
    'own',
  );
  const resolved = resolve(script, parseAssignments(pairs));
  const actions = actionsOf(script, resolved);
  const text = actions.map(({ value }) => value.replaceAll('\n\t', ' ')).join('\n');
  return { actions, text, common: resolved.common, input: plainSettings(script, resolved) };
}

t.test("a script's own user, port and timeout are separate from those for SSH", async (t) => {
  const { text, common, input } = await expand(AGENT, 'id=p', 'user=mysql', 'port=80');
  t.equal(text, 'primitive p Thing user="mysql" port="80"');
  t.same([common.user, common.port, input['user']], [undefined, undefined, 'mysql']);
  t.equal((await expand({ parameters: [{ name: 'timeout', value: 5 }] })).input['timeout'], 5);
  t.match(await expand({ actions: [{ call: '{{port}}' }] }, 'port=22'), { text: '22', common: { port: '22' } });
});

t.test('a quoted value keeps its quotes and spaces', async (t) => {
  const own = {
    parameters: [{ name: 'id' }, { name: 'text' }],
    actions: [{ cib: 'primitive  p Thing text="{{text}}"' }],
  };
  for (const source of [AGENT, own]) {
    for (const value of ['say "a  b"', 'say \\"a  b\\"']) {
      t.equal((await expand(source, 'id=p', `text=${value}`)).text, 'primitive p Thing text="say \\"a  b\\""');
    }
  }
});

t.test('an included agent needs no name', async (t) => {
  t.equal((await expand({ include: [{ agent: 'Thing' }] }, 'id=p')).text, 'primitive p Thing');
});

t.test('parameters of the first step may be given with and without its name', async (t) => {
  const source = { include: [{ agent: 'Thing', name: 'step' }] };
  t.equal((await expand(source, 'text=a', 'step:id=p')).text, 'primitive p Thing text="a"');
});

t.test('a circular default value is an error', async (t) => {
  const source = { parameters: [{ name: 'a', value: '{{a}}' }], actions: [{ cib: '{{a}}' }] };
  await t.rejects(expand(source), { code: 'EINVAL', message: 'refers to itself' });
});

t.test("a script's own timeout extends the limit for commands, but never shortens it", async (t) => {
  t.equal((await expand(AGENT, 'id=p', 'timeout=3600')).common.timeout, '3600');
  t.equal((await expand(AGENT, 'id=p', 'timeout=5')).common.timeout, '600');
});

t.test("an agent's parameter keeps its value", async (t) => {
  for (const [given, stored] of [
    ['flag=safe', 'flag="safe"'],
    ['flag=no', 'flag="false"'],
    ['flag=ON', 'flag="true"'],
    ['mode=b', 'mode="b"'],
    ['delay=5', 'delay="5"'],
  ] as const)
    t.equal((await expand(AGENT, 'id=p', given)).text, `primitive p Thing ${stored}`);
  await t.rejects(expand(AGENT, 'id=p', 'mode=c'), { message: "mode=c does not match 'a|b'" });
});

t.test("a script's boolean is true, false or invalid", async (t) => {
  const actions = [
    { call: '[{{#on}}yes{{/on}}{{^on}}no{{/on}}] {{#on}}on={{on}}{{/on}}' },
    { call: 'text', when: "on == 'true' and on == 'yes'" },
    { call: 'constant', when: 'on == True' },
  ];
  const source = (value: unknown) => ({ parameters: [{ name: 'on', type: 'boolean', value }], actions });
  const no = '[no] on=false';
  const yes = '[yes] on=true\ntext\nconstant';
  for (const [value, expected] of [
    [false, no],
    ['no', no],
    [true, yes],
    ['yes', yes],
  ] as const) {
    t.equal((await expand(source(value))).text, expected, `default ${value}`);
    t.equal((await expand(source(undefined), `on=${value}`)).text, expected, `given ${value}`);
  }
  await t.rejects(expand(source(false), 'on=maybe'), { message: 'on=maybe is not a boolean: expected true or false' });
  const inputs = [await expand(source(false)), await expand(source(false), 'on=no')].map(({ input }) => input['on']);
  t.strictSame(inputs, [false, 'false'], 'helper programs get the values that crmsh passes');
});

t.test('an optional agent can be left out', async (t) => {
  for (const name of ['extra', 'own']) {
    const source = { include: [{ agent: 'Thing', name, required: false }], actions: [{ include: name }] };
    t.same((await expand(source)).actions, []);
    t.equal((await expand(source, name === 'own' ? 'id=p' : 'extra:id=p')).text, 'primitive p Thing');
  }
});

t.test('an action keeps its force, and does not force its neighbours', async (t) => {
  const { actions } = await expand({ actions: [{ cib: 'a' }, { cib: 'b', force: true }, { cib: 'c' }] });
  t.strictSame(
    actions.map(({ value, force }) => [value, force]),
    [
      ['a', false],
      ['b', true],
      ['c', false],
    ],
  );
});
