import t from 'tap';
import { matchedTargets, readTargets } from '../../../cib/cluster/host-list.js';
import { parseXml } from '../../../cib/xml/parse.js';
import {
  agentParameters,
  configuredTimeout,
  delaysOf,
  hostCheck,
  listsStatically,
  makeDevice,
  traitsOf,
  UNKNOWN_AGENT,
} from '../../../lib/fencing/device.js';

const TRAITS = { ...UNKNOWN_AGENT, actions: ['on', 'off', 'list', 'status'], targetParameter: 'port' };
const device = (parameters: Record<string, string>, traits = TRAITS) =>
  makeDevice({ id: 'd', agent: 'fence_x', parameters }, traits);

t.test('host checks and static host lists', async (t) => {
  const rows: [parameters: Record<string, string>, check: string, node2: boolean][] = [
    [{ pcmk_host_list: 'node1, node2' }, 'static-list', true],
    [{ pcmk_host_list: 'node1;NODE2' }, 'static-list', true],
    [{ pcmk_host_map: 'node1:1;node2:2,3' }, 'static-list', true],
    [{ pcmk_host_map: 'node1:1 node3=4' }, 'static-list', false],
    [{ pcmk_host_check: 'none' }, 'none', false],
    [{}, 'dynamic-list', false],
  ];
  for (const [parameters, check, node2] of rows) {
    t.equal(hostCheck(device(parameters)), check, JSON.stringify(parameters));
    t.equal(listsStatically(device(parameters), 'node2'), node2, JSON.stringify(parameters));
  }
  t.equal(hostCheck(device({}, { ...TRAITS, actions: ['status'] })), 'status');
  t.same(matchedTargets('a-1.b:running\nc (x) on:2'), ['a-1.b:running', 'a-1.b', 'c', '(x)', 'on:2']);
  t.same(readTargets('node1,on\nnode2,off\\nport 3;\nparameter x is invalid\n'), ['node1', 'node2', 'port', '3']);
});

t.test('the parameters passed to an agent', async (t) => {
  const rows: [parameters: Record<string, string>, told: Record<string, string>][] = [
    [
      { ip: '::1', pcmk_host_list: 'n1', action: 'off' },
      { action: 'off', nodename: 'n1', port: 'n1', ip: '::1' },
    ],
    [{ pcmk_host_map: 'n1:7' }, { action: 'reboot', nodename: 'n1', port: '7' }],
    [{ action: 'status' }, { action: 'reboot', nodename: 'n1', port: 'n1' }],
    [
      { action: 'off', pcmk_reboot_action: 'cycle' },
      { action: 'cycle', nodename: 'n1', port: 'n1' },
    ],
    [{ nodename: 'private' }, { action: 'reboot', nodename: 'private', port: 'n1' }],
    [
      { pcmk_host_argument: 'nodename', pcmk_host_map: 'n1:7' },
      { action: 'reboot', nodename: '7' },
    ],
    [{ port: 'fixed' }, { action: 'reboot', nodename: 'n1', port: 'fixed' }],
    [
      { pcmk_host_argument: 'id', id: 'dynamic' },
      { action: 'reboot', nodename: 'n1', id: 'n1' },
    ],
    [
      { mode: 'dynamic', plug: 'dynamic' },
      { action: 'reboot', nodename: 'n1', port: 'n1', mode: 'dynamic' },
    ],
    [{ pcmk_host_argument: 'none' }, { action: 'reboot', nodename: 'n1' }],
    [
      { pcmk_reboot_action: 'cycle', provides: 'unfencing' },
      { action: 'cycle', nodename: 'n1', port: 'n1' },
    ],
  ];
  for (const [parameters, told] of rows) t.same(agentParameters(device(parameters), 'reboot', 'n1'), told);
});

t.test('per-device delays and timeouts', async (t) => {
  const delays = device({ pcmk_delay_base: 'n1:10s;n2:5', pcmk_delay_max: '2min' });
  t.same(delaysOf(delays, 'off', 'n1'), { base: 10, max: 120 });
  t.same(delaysOf(delays, 'reboot', 'n2'), { base: 5, max: 120 });
  t.same(delaysOf(delays, 'on', 'n1'), { base: 0, max: 0 });
  // It cannot reboot: that will be an off.
  const timeouts = device({ pcmk_off_timeout: '1500ms', pcmk_reboot_timeout: '99' });
  t.same([configuredTimeout(timeouts, 'reboot'), configuredTimeout(timeouts, 'on')], [2, undefined]);
});

t.test('an agent gets its target once, under a name that it knows', async (t) => {
  const synonyms = '<parameter name="plug" obsoletes="port"/><parameter name="port"/>';
  const rows: [declared: string, configured: Record<string, string>, passed: Record<string, string>][] = [
    [synonyms, {}, { port: 'n1' }],
    [synonyms, { port: 'vm1' }, { port: 'vm1' }],
    [synonyms, { plug: 'vm1' }, { plug: 'vm1' }],
    ['<parameter name="plug"/><parameter name="port"/>', { port: '22' }, { plug: 'n1', port: '22' }],
    ['<parameter name="plug"/>', {}, { plug: 'n1' }],
    ['', {}, { port: 'n1' }],
  ];
  for (const [declared, parameters, passed] of rows) {
    const traits = traitsOf(parseXml(`<resource-agent><parameters>${declared}</parameters></resource-agent>`));
    const found = agentParameters(makeDevice({ id: 'd', agent: 'fence_x', parameters }, traits), 'off', 'n1');
    t.same(found, { action: 'off', nodename: 'n1', ...passed }, `${declared} ${JSON.stringify(parameters)}`);
  }
});
