import t from 'tap';
import { actionsOf, plainSettings } from '../../../shell/cluster-scripts/actions.js';
import { Catalog } from '../../../shell/cluster-scripts/catalog.js';
import { parseAssignments, resolve } from '../../../shell/cluster-scripts/parameters.js';
import type { Source } from '../../../shell/cluster-scripts/source.js';

const PARAMETERS = ['user', 'port', 'timeout', 'text'].map((name) => `<parameter name="${name}"/>`).join('');
const METADATA = `<resource-agent name="Thing"><parameters>${PARAMETERS}</parameters></resource-agent>`;
const AGENT = { include: [{ agent: 'Thing', name: 'own' }] };

async function expand(source: Source, ...pairs: string[]) {
  const script = await new Catalog([], new Map([['own', { version: 2.2, ...source }]]), async () => METADATA).load(
    'own',
  );
  const resolved = resolve(script, parseAssignments(pairs));
  const text = actionsOf(script, resolved)
    .map(({ value }) => value.replaceAll('\n\t', ' '))
    .join('\n');
  return { text, common: resolved.common, input: plainSettings(script, resolved) };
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
