import t from 'tap';
import { type Configuration, readConfiguration } from '../../../daemon/director/configuration/configuration.js';
import { patternOf } from '../../../daemon/director/configuration/pattern.js';
import { writeTable } from '../../../lib/ipvs/commands.js';

const names = {
  address: async (host: string, family: 4 | 6) =>
    new Map([
      ['www4', '10.0.0.1'],
      ['web4', '10.0.0.2'],
      ['www6', '2001:db8::1'],
    ]).get(`${host}${family}`),
  port: (service: string) =>
    new Map([
      ['http', 80],
      ['domain', 53],
    ]).get(service),
};
const read = (...lines: readonly string[]) => readConfiguration(lines.join('\n'), names);

/** The table of a configuration when all servers are healthy. */
const tableOf = ({ services }: Configuration): string[] =>
  writeTable(
    services.map(({ virtual, servers }) => ({ ...virtual, servers: servers.map(({ server }) => server) })),
  ).map((words) => words.join(' '));

t.test('virtual and real servers', async (t) => {
  const rows: [lines: readonly string[], table: readonly string[]][] = [
    [
      ['virtual=10.0.0.1:80', '\treal=10.0.0.2:8080 masq 5 "/a", "b"', '\treal=10.0.0.3->10.0.0.4:80 gate'],
      [
        '-A -t 10.0.0.1:80 -s wrr',
        '-a -t 10.0.0.1:80 -r 10.0.0.2:8080 -m -w 5',
        '-a -t 10.0.0.1:80 -r 10.0.0.3:80 -g -w 1',
        '-a -t 10.0.0.1:80 -r 10.0.0.4:80 -g -w 1',
      ],
    ],
    [
      [
        'virtual = www:http',
        '    real = web:http gate # the only one',
        '    persistent = 600',
        '    netmask = 255.255.255.0',
      ],
      ['-A -t 10.0.0.1:80 -s wrr -p 600 -M 255.255.255.0', '-a -t 10.0.0.1:80 -r 10.0.0.2:80 -g -w 1'],
    ],
    [
      ['virtual=5', '  checktype=connect', '  scheduler=lc', '  real=10.0.0.2 ipip l:1 u:100', '  protocol=fwm'],
      ['-A -f 5 -s lc', '-a -f 5 -r 10.0.0.2:0 -i -w 1 -x 100 -y 1'],
    ],
    [
      ['virtual6=[2001:db8::1]:53', ' service=none', ' real6=[2001:db8::2]:53 masq 0', 'quiescent=no'],
      ['-A -u [2001:db8::1]:53 -s wrr', '-a -u [2001:db8::1]:53 -r [2001:db8::2]:53 -m -w 0'],
    ],
    [
      ['virtual=10.0.0.1:80', ' real=10.0.0.2:80 gate -w 2'],
      ['-A -t 10.0.0.1:80 -s wrr', '-a -t 10.0.0.1:80 -r 10.0.0.2:80 -g -w 2'],
    ],
    // IPv6 addresses are normalised as by the kernel
    [
      ['virtual6=[2001:DB8:0::01]:22', ' service=tcp', ' persistent=5', ' netmask=128'],
      ['-A -t [2001:db8::1]:22 -s wrr -p 5'],
    ],
    // Without indentation, as many guides print it
    [
      ['autoreload=yes', 'virtual=10.0.0.1:80', 'real=10.0.0.2:80 gate', 'fallback=127.0.0.1:80', 'scheduler=rr'],
      ['-A -t 10.0.0.1:80 -s rr', '-a -t 10.0.0.1:80 -r 10.0.0.2:80 -g -w 1'],
    ],
  ];
  for (const [lines, table] of rows) t.same(tableOf(await read(...lines)), table, lines.join(' | '));
});

t.test('settings apply globally or to one virtual server', async (t) => {
  const { services, reloads } = await read(
    'checkinterval=3',
    'negotiatetimeout=7',
    'fallback=127.0.0.1',
    'autoreload=yes',
    'quiescent=yes',
    'virtual=10.0.0.1:80',
    '  real=10.0.0.2:80 gate',
    '  checktimeout=4',
    '  request="a#b"',
    '  quiescent=no',
    'virtual=10.0.0.1:81',
    '  real=10.0.0.2:81 gate',
    '  fallback=127.0.0.2:8081 masq',
    '  checktype=3',
  );
  t.equal(reloads, true);
  const [first, second] = services;
  t.match(first, { interval: 3000, quiescent: false, fallback: { address: '127.0.0.1', port: 80 } });
  const asked = { connectTime: 4000, negotiateTime: 4000, request: 'a#b', service: 'http' };
  t.match(first?.servers[0]?.check, asked);
  t.match(second, { quiescent: true, fallback: { address: '127.0.0.2', port: 8081 } });
  t.match(second?.servers[0]?.check, { connectTime: 7000, negotiateTime: 7000, connects: 3, service: 'none' });
});

t.test('every error is reported with its line', async (t) => {
  const virtual = 'virtual=10.0.0.1:80';
  type Problem = [line: number, text: RegExp];
  const rows: [lines: readonly string[], first: Problem, ...others: Problem[]][] = [
    [
      ['quiescent=maybe', 'chekinterval=5'],
      [1, /^quiescent: invalid value 'maybe': expected one of yes, no/],
      [2, /unknown directive/],
    ],
    [['real=10.0.0.2:80 gate'], [1, /^real: is a virtual server directive/]],
    [['connecttimeout=5'], [1, /is obsolete: use negotiatetimeout/]],
    [
      [virtual, '  real=10.0.0.2:80', '  receive="("'],
      [2, /is not ADDRESS/],
      [3, /invalid regular expression/],
    ],
    [
      [virtual, '  autoreload=yes'],
      [2, /is a global directive/],
    ],
    [
      [virtual, '  real6=[::1]:80 gate'],
      [2, /use real/],
    ],
    [
      [virtual, '  checktype=negotiate', virtual, ' checktype=on'],
      [3, /duplicate virtual server/],
    ],
    [
      [virtual, ' scheduler=round'],
      [2, /expected one of rr, wrr/],
    ],
    [
      [virtual, ' persistent=5', ' netmask=24'],
      [1, /invalid netmask 24/],
    ],
    [
      [virtual, ' real=10.0.0.2 gate l:5'],
      [2, /lower threshold/],
    ],
    [['virtual=10.0.0.1:0'], [1, /non-persistent/]],
    [['virtual=nobody:80'], [1, /nobody has no IPv4 address/]],
    [['virtual=10.0.0.1:99999'], [1, /invalid port/]],
  ];
  for (const [lines, [line, text], ...others] of rows) {
    const error = await read(...lines).then(
      () => undefined,
      (wrong) => wrong,
    );
    t.match(error, { code: 'EINVAL', message: text, place: { line } }, lines.join(' | '));
    t.equal(error?.details.length, others.length);
    for (const [index, [at, why]] of others.entries()) {
      t.match(error.details[index], why);
      t.match(error.details[index], `line ${at}: `);
    }
  }
});

t.test('patterns follow Perl syntax', async (t) => {
  t.ok(patternOf('(?i)^it works\\z').test('It Works'));
  t.ok(patternOf('\\Aa\\h+b').test('a \tb'));
  t.ok(patternOf('^OK$').test('OK\n'));
  t.notOk(patternOf('^OK$').test('OK\nnot'));
  t.ok(patternOf('^up[[:space:]]+[[:digit:].]+$').test('up \t1.5'));
  t.notOk(patternOf('[^[:alpha:]]').test('up'));
  t.throws(() => patternOf('[[:nothing:]]'), /invalid regular expression/);
  t.notOk(patternOf('[$]').test('='));
  t.notOk(patternOf('a\\.b').test('a-b'));
});

t.test('a fallback defaults to the virtual port, never to a firewall mark', async (t) => {
  const { services } = await read('fallback=127.0.0.1 masq', 'virtual=70000', 'virtual=10.0.0.1:80');
  t.same(
    services.map(({ fallback }) => fallback?.port),
    [0, 80],
  );
});

t.test('names of object properties are unknown directives', async (t) => {
  for (const name of ['__proto__', 'constructor']) await t.rejects(read(`${name}=1`), /unknown directive/);
});
