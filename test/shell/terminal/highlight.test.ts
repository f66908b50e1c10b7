import t from 'tap';
import { allEntries } from '../../../shell/lookup.js';
import { bench, ROOT } from '../harness.js';
import { markedIn, stylesIn } from './marks.js';

const TOP_LEVEL: Readonly<Record<string, string>> = {
  'resource stop vip': 'keyword:resource keyword:stop reference:vip',
  'rsc stop vi': 'keyword:rsc keyword:stop',
  'resource stop vi ': 'keyword:resource keyword:stop unknown:vi',
  'resource stop vx': 'keyword:resource keyword:stop unknown:vx',
  'resource st': 'keyword:resource',
  'resource st ': 'keyword:resource unknown:st',
  'resource stpo': 'keyword:resource unknown:stpo',
  'nonsense vip': 'unknown:nonsense',
  clea: '',
  'cleanup vip': 'keyword:cleanup reference:vip',
  'crm node standby ALPHA': 'keyword:crm keyword:node keyword:standby reference:ALPHA',
  'node standby gamma': 'keyword:node keyword:standby unknown:gamma',
  'resource move vip PT2H force': 'keyword:resource keyword:move reference:vip keyword:force',
  'watch resource why wbe': 'keyword:watch keyword:resource keyword:why unknown:wbe',
  'configure show vip | grep nothing': 'keyword:configure keyword:show reference:vip',
  'configure show v* type:node': 'keyword:configure keyword:show',
  'history resource deleted': 'keyword:history keyword:resource',
  '# resource': '',
};

const CONFIGURE: Readonly<Record<string, string>> = {
  'primitive new Dummy params fake="a b" op': 'keyword:primitive keyword:params name:fake value:"a b" keyword:op',
  'node gamma ': 'keyword:node',
  'rename vip new ': 'keyword:rename reference:vip',
  'group g staged nosuch': 'keyword:group reference:staged unknown:nosuch',
  'order o Mandatory: vip:start wbe:start': 'keyword:order keyword:Mandatory: reference:vip:start unknown:wbe:start',
  'location l vpi 10: beta': 'keyword:location unknown:vpi reference:beta',
  'set vip.ip 10.0.0.2': 'keyword:set reference:vip.ip',
  'set stonith-enabled false': 'keyword:set',
  'set vpi.ip 10.0.0.2': 'keyword:set unknown:vpi.ip',
  'set prop': 'keyword:set',
  'unset property.no-quorum-policy ': 'keyword:unset',
  'resource stop web': 'keyword:resource keyword:stop reference:web',
  'delete vip \\': 'keyword:delete reference:vip',
};

t.test('the styles of a line', async (t) => {
  const { session, run, output } = bench(t.testdir());
  for (const [line, styles] of Object.entries(TOP_LEVEL))
    t.equal((await stylesIn(session, line)).join(' '), styles, line);
  t.equal(output(), '', 'nothing is printed');
  t.ok(await run('configure', 'primitive staged Dummy'));
  for (const [line, styles] of Object.entries(CONFIGURE))
    t.equal((await stylesIn(session, line)).join(' '), styles, line);
});

t.test('no command is marked at any key of its name', async (t) => {
  const { session } = bench(t.testdir());
  const marked: string[] = [];
  for (const { path } of await allEntries(ROOT)) {
    const line = path.join(' ');
    for (let end = line.lastIndexOf(' ') + 1; end <= line.length; end++)
      if ((await stylesIn(session, line.slice(0, end))).join().includes('unknown:')) marked.push(line.slice(0, end));
  }
  t.same(marked, []);
});

t.test('without a CIB, only commands are marked', async (t) => {
  const { session } = bench(t.testdir(), { env: { CIB_file: '/nonexistent' } });
  t.same(await markedIn(session, 'resource stop anything'), []);
  t.same(await markedIn(session, 'resource stpo'), ['unknown:stpo']);
});
