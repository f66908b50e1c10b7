/** Situations in which fencers are known to go wrong; many are from Pacemaker's ChangeLog. */
import t from 'tap';
import type { FencingAction, FencingRequest } from '../../../lib/clients/fencer/fencer.js';
import type { AgentTraits } from '../../../lib/fencing/device.js';
import { matchGolden } from '../../harness/golden.js';
import { Fencers, type Setup, TRAITS } from './fencers.js';

interface Scenario extends Setup {
  /** Nodes that are up; n1 alone if absent. */
  readonly up?: readonly number[];
  /** Where the metadata of an agent differs from `TRAITS`, by device. */
  readonly traits?: Readonly<Record<string, Partial<AgentTraits>>>;
  /** n1 requests it: a reboot of n3 within 20 s, unless this differs. */
  readonly request?: Partial<FencingRequest>;
  /** Done right before the request. */
  readonly act?: (fencers: Fencers) => unknown;
  readonly events: string;
}

const ban = (device: string, node: string) =>
  `<rsc_location id="${device}-${node}" rsc="${device}" node="${node}" score="-INFINITY"/>`;
const noteHistory = (fencers: Fencers, node: number, target?: string) =>
  fencers.note(
    `history [${(fencers.ask({ kind: 'history', target }, node) as FencingAction[]).map(({ state }) => state)}]`,
  );
const DYNAMIC = { pcmk_host_check: 'dynamic-list', lists: 'n3' };
const bothSupplies = (at: number, node = 'n1'): string =>
  `${['a off', 'b off', 'a on', 'b on'].map((run) => `${at} ${node} ${run} n3`).join(', ')}, ${at} success`;
const AT_ONCE = '0 n1 a reboot n3, 0 success';

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  'escapes in a host map': {
    devices: { a: { pcmk_host_map: 'n2:2;n3:VM\\ one\\;b n1:1' } },
    events: '0 n1 a reboot VM one;b, 0 success',
  },
  'malformed entries in a host map': {
    devices: { a: { pcmk_host_map: ':1;;n2:;x n3:3' } },
    events: '0 n1 a reboot 3, 0 success',
  },
  'a host map with a dynamic list': {
    devices: { a: { ...DYNAMIC, pcmk_host_map: 'n3:7' }, b: { ...DYNAMIC, pcmk_host_map: 'n3:7', lists: '7' } },
    events: '0 n1 a list, 0 n1 b list, 0 n1 b reboot 7, 0 success',
  },
  "another node's port has the target's name": {
    devices: { a: { pcmk_host_map: 'n2:n3' }, b: { ...DYNAMIC, pcmk_host_map: 'n2:n3' }, c: {} },
    events: '0 n1 c reboot n3, 0 success',
  },
  "a port has the target's name, and is mapped to no node": {
    devices: { a: { pcmk_host_map: 'n3.example.org:n3' } },
    events: AT_ONCE,
  },
  'a port is fenced by its name': {
    devices: { a: { pcmk_host_map: 'n3:7' } },
    request: { target: '7' },
    events: '0 n1 a reboot 7, 0 success',
  },
  'a power device does not stand in for the unfencing that only the target can run': {
    up: [1, 2, 3],
    devices: { power: {}, disk: {} },
    traits: { disk: { unfences: true, onTarget: ['on'] } },
    constraints: ban('power', 'n3'),
    request: { action: 'on' },
    events: '0 n3 disk on n3, 0 success',
  },
  'no host argument': { devices: { a: { pcmk_host_argument: 'none' } }, events: '0 n1 a reboot, 0 success' },
  'a random delay reaches its maximum': {
    devices: { a: { pcmk_delay_max: '3' } },
    events: '3 n1 a reboot n3, 3 success',
  },
  'a delay per node, in ISO 8601': {
    devices: { a: { pcmk_delay_base: 'n2:1;N3:PT4S' } },
    events: '4 n1 a reboot n3, 4 success',
  },
  'a delay for another node only': { devices: { a: { pcmk_delay_base: '5host:9' } }, events: AT_ONCE },
  'delays do not count against timeouts': {
    devices: { a: { pcmk_delay_base: '40' } },
    levels: ['a'],
    request: { delay: 50_000 },
    events: '90 n1 a reboot n3, 90 success',
  },
  'a requested delay applies to the first device only': {
    devices: { a: { fails: 'reboot', pcmk_reboot_retries: '1' }, b: {} },
    request: { delay: 9000 },
    events: '9 n1 a reboot n3, 9 n1 b reboot n3, 9 success',
  },
  'a requested delay applies to the first node only': {
    up: [1, 2],
    devices: { a: { fails: 'reboot', pcmk_reboot_retries: '1' } },
    request: { delay: 9000 },
    events: '9 n1 a reboot n3, 9 n2 a reboot n3, 9 failed',
  },
  'a requested delay applies to the first level, whatever its index': {
    devices: { a: {} },
    topology: '<fencing-level id="l" target="n3" index="2" devices="a"/>',
    request: { delay: 9000 },
    events: '9 n1 a reboot n3, 9 success',
  },
  'a delay starts after the device search': {
    devices: { a: { pcmk_host_check: 'status', takes_status: '4', pcmk_delay_base: '5' } },
    events: '0 n1 a status n3, 4 n1 a status n3, 13 n1 a reboot n3, 13 success',
  },
  'a delayed action does not block others': {
    devices: { a: {} },
    act: (fencers) => fencers.fence({ target: 'n2', delay: 9000 }),
    events: `${AT_ONCE}, 9 n1 a reboot n2, 9 success`,
  },
  'a delayed action is dropped after a manual confirmation': {
    devices: { a: { pcmk_delay_base: '30' } },
    act: (fencers) => fencers.at(2, () => fencers.ask({ kind: 'confirm', target: 'N3' })),
    events: '2 success',
  },
  'an unfencing that has timed out in the queue does not undo a later fencing': {
    devices: { a: { pcmk_reboot_timeout: '60', takes_reboot: '50' }, b: {} },
    levels: ['a'],
    request: { action: 'on' },
    act: (fencers) => {
      fencers.fence({ target: 'x' });
      fencers.at(30, () => {
        fencers.ask({ kind: 'deregister-level', target: { kind: 'name', name: 'n3' }, index: 0 });
        fencers.ask({
          kind: 'register-level',
          level: { target: { kind: 'name', name: 'n3' }, index: 1, devices: ['b'] },
        });
        fencers.fence({ action: 'off' });
      });
    },
    events: '0 n1 a reboot x, 24 failed, 30 n1 b off n3, 30 success, 50 success',
  },
  'concurrent actions up to the limit': {
    devices: { a: { pcmk_action_limit: '2', takes_reboot: '3' } },
    act: (fencers) => ['x', 'y'].map((target) => fencers.fence({ target })),
    events: '0 n1 a reboot x, 0 n1 a reboot y, 3 n1 a reboot n3, 3 success, 3 success, 6 success',
  },
  'a timeout in minutes': {
    devices: { a: { pcmk_reboot_timeout: '2min', takes_reboot: '100' } },
    events: '0 n1 a reboot n3, 100 success',
  },
  'a huge timeout': {
    devices: { a: { pcmk_reboot_timeout: '99999999999', takes_reboot: '100' } },
    events: '0 n1 a reboot n3, 100 success',
  },
  'a negative timeout is ignored': {
    devices: { a: { pcmk_reboot_timeout: '-5', takes_reboot: '3' } },
    events: '0 n1 a reboot n3, 3 success',
  },
  'a remapped on that times out': {
    devices: { a: { takes_on: '999' }, b: {} },
    levels: ['a,b'],
    events: '0 n1 a off n3, 0 n1 b off n3, 0 n1 a on n3, 20 n1 b on n3, 20 success',
  },
  'an agent that cannot be spawned': {
    devices: { a: { fails: 'spawn' } },
    events: '0 n1 a reboot n3, 1 n1 a reboot n3, 1 failed',
  },
  'a list that fails': {
    devices: { a: { ...DYNAMIC, fails: 'list', pcmk_list_retries: '1' } },
    events: '0 n1 a list, 0 failed',
  },
  'a device is removed while it waits': {
    devices: { a: { pcmk_delay_base: '9' }, b: {} },
    act: (fencers) => fencers.at(2, () => fencers.configure({ devices: { b: {} } })),
    events: '2 n1 b reboot n3, 2 success',
  },
  'a device is removed while it is queried': {
    devices: { a: { pcmk_host_check: 'status', takes_status: '4' } },
    act: (fencers) => fencers.at(6, () => fencers.configure({})),
    events: '0 n1 a status n3, 4 n1 a status n3, 8 failed',
  },
  'a device is disabled by resource defaults': {
    devices: { a: {} },
    defaults: { 'target-role': 'stopped' },
    events: '0 failed',
  },
  'the local node is not in the CIB': { devices: { a: {} }, nodes: '', events: AT_ONCE },
  'the CIB has the local node in another case': {
    devices: { a: {} },
    nodes: '<node id="1" uname="N1"/>',
    events: AT_ONCE,
  },
  'a level by attribute': {
    devices: { a: {}, b: {} },
    topology: '<fencing-level id="l" target-attribute="rack" target-value="3" index="1" devices="b"/>',
    request: { target: 'N3' },
    events: '0 n1 b reboot N3, 0 success',
  },
  'levels that name a node in different cases': {
    devices: { a: {}, b: {} },
    topology:
      '<fencing-level id="l" target="N3" index="1" devices="a"/><fencing-level id="m" target="n3" index="2" devices="b"/>',
    events: AT_ONCE,
  },
  'a device that has worked in a failed level is used again in the next': {
    devices: { a: {}, b: { fails: 'off', pcmk_off_retries: '1' }, c: {} },
    levels: ['a,b', 'a,c'],
    events: '0 n1 a off n3, 0 n1 b off n3, 0 n1 a off n3, 0 n1 c off n3, 0 n1 a on n3, 0 n1 c on n3, 0 success',
  },
  'a level that a client has registered outlasts an unrelated change of the CIB': {
    devices: { a: {}, b: {} },
    act(fencers) {
      fencers.ask({
        kind: 'register-level',
        level: { target: { kind: 'name', name: 'n3' }, index: 1, devices: ['a', 'b'] },
      });
      fencers.configure({ devices: { a: {}, b: {} }, defaults: { priority: '1' } });
    },
    events: bothSupplies(0),
  },
  'a level that is deleted from the CIB is no longer used': {
    devices: { a: {}, b: {} },
    levels: ['b'],
    act: (fencers) => fencers.configure({ devices: { a: {}, b: {} } }),
    events: AT_ONCE,
  },
  'metadata that fails once does not turn a reboot into an off': {
    devices: { a: {} },
    act(fencers) {
      fencers.describe = async () => undefined;
      fencers.configure({ devices: { a: { ip: 'new' } } });
    },
    events: AT_ONCE,
  },
  'metadata is requested again': {
    act(fencers) {
      fencers.describe = async () => (fencers.host.timeline.now > 5000 ? TRAITS : undefined);
      fencers.configure({ devices: { a: { pcmk_delay_base: '15' } } });
    },
    events: '15 n1 a reboot n3, 15 success',
  },
  'slow metadata does not bring back an older configuration': {
    act(fencers) {
      fencers.describe = () => new Promise((resolve) => fencers.at(3, () => resolve(TRAITS)));
      fencers.configure({ devices: { a: {} } });
      fencers.configure({});
      fencers.at(5, () => fencers.fence());
    },
    events: '0 failed, 5 failed',
  },
  'slow metadata does not let one device of a level fence alone': {
    act(fencers) {
      fencers.describe = (agent) =>
        new Promise((resolve) => fencers.at(agent === 'fence_b' ? 9 : 0, () => resolve(TRAITS)));
      fencers.configure({ devices: { a: {}, b: {} }, levels: ['a,b'] });
    },
    events: bothSupplies(9),
  },
  'a new fencer orders nothing before it has the levels': {
    up: [2],
    devices: { a: {}, b: {} },
    levels: ['a,b'],
    act(fencers) {
      void fencers.start(1);
      fencers.at(9, () => fencers.configure({ devices: { a: {}, b: {} }, levels: ['a,b'] }));
    },
    events: bothSupplies(9, 'n2'),
  },
  'a fencer that never gets the levels fails its operations': {
    up: [2],
    devices: { a: {} },
    act: (fencers) => fencers.start(1),
    events: '24 failed',
  },
  'an edit waits for no metadata': {
    devices: { a: { pcmk_host_map: 'n3:1' } },
    act(fencers) {
      fencers.describe = () => new Promise(() => {});
      fencers.configure({ devices: { a: { pcmk_host_map: 'n3:2' }, other: { pcmk_host_list: 'n2' } } });
    },
    events: '0 n1 a reboot 2, 0 success',
  },
  'without metadata a host map is not ignored, and a reboot stays a reboot': {
    act(fencers) {
      fencers.describe = async () => undefined;
      fencers.configure({
        devices: { a: { pcmk_host_map: 'n3:1' }, b: { pcmk_host_map: 'n3:2', pcmk_host_argument: 'plug' } },
      });
    },
    events: '1 n1 b reboot 2, 1 success',
  },
  'devices that are banned from the owner turn the target on again': {
    up: [1, 2],
    devices: { a: {}, b: {} },
    levels: ['a,b'],
    constraints: ban('a', 'n1') + ban('b', 'n1'),
    events: bothSupplies(0, 'n2'),
  },
  'banned devices honour pcmk_reboot_action=off': {
    up: [1, 2],
    devices: { a: { action: 'off' }, b: { pcmk_reboot_action: 'off' } },
    levels: ['a,b'],
    constraints: ban('a', 'n1') + ban('b', 'n1'),
    events: '0 n2 a off n3, 0 n2 b off n3, 0 success',
  },
  'slow devices all turn the target on again': {
    devices: { a: { takes_off: '18', takes_on: '18' }, b: { takes_off: '18' } },
    levels: ['a,b'],
    events: '0 n1 a off n3, 18 n1 b off n3, 36 n1 a on n3, 54 n1 b on n3, 54 success',
  },
  'an operation does not time out while its agent runs': {
    devices: { a: { takes_reboot: '18' } },
    act: (fencers) => fencers.fence({ target: 'x' }),
    events: '0 n1 a reboot x, 18 n1 a reboot n3, 18 success, 36 success',
  },
  'requests of two nodes are merged, though their clients have one name': {
    up: [1, 2],
    devices: { a: { takes_reboot: '3' } },
    act: (fencers) => fencers.fence({}, 2),
    events: '0 n1 a reboot n3, 3 success, 3 success',
  },
  "a peer completes a node's request to fence itself": {
    up: [1, 2],
    devices: { a: { takes_reboot: '3' } },
    topology: '<fencing-level id="l" target="n1" index="1" devices="a"/>',
    request: { target: 'N1' },
    act(fencers) {
      fencers.at(2, () => fencers.lose(1));
      fencers.at(5, () => noteHistory(fencers, 2, 'n1'));
    },
    events: '0 n2 a reboot N1, 5 history [success]',
  },
  'nothing stays pending when a fencer restarts, and it learns the history': {
    up: [1, 2],
    devices: { a: { takes_reboot: '9' } },
    act(fencers) {
      fencers.at(2, () => fencers.lose(1));
      fencers.at(3, () => fencers.start(1));
      fencers.at(5, () => noteHistory(fencers, 1));
    },
    events: '0 n1 a reboot n3, 5 history [failed]',
  },
  'a hung peer delays an unverified device': {
    up: [1, 2],
    devices: { a: {} },
    act: (fencers) => fencers.hang(2),
    events: '20 n1 a reboot n3, 20 success',
  },
  'but only once': {
    up: [1, 2],
    devices: { a: {} },
    act(fencers) {
      fencers.hang(2);
      fencers.at(30, () => fencers.fence());
    },
    events: '20 n1 a reboot n3, 20 success, 30 n1 a reboot n3, 30 success',
  },
  'a hung target is fenced': {
    up: [1, 3],
    devices: { a: {} },
    levels: ['a'],
    act: (fencers) => fencers.hang(3),
    events: '20 n1 a reboot n3, 20 success',
  },
  'a hung peer does not prevent watchdog fencing': {
    up: [1, 2],
    watchdog: '10',
    act: (fencers) => fencers.hang(2),
    events: '30 success',
  },
  'the result of a peer that hangs is not awaited': {
    up: [1, 2],
    devices: { a: { pcmk_delay_base: '9' } },
    request: { timeout: 60_000 },
    act: (fencers) => fencers.at(2, () => fencers.hang(2)),
    constraints: ban('a', 'n1'),
    events: '20 failed',
  },
  'a request does not wait for ever for the hung owner of an equal one': {
    up: [1, 2],
    devices: { a: { pcmk_delay_base: '25' } },
    act(fencers) {
      fencers.fence({}, 2);
      fencers.at(2, () => fencers.hang(2));
      fencers.at(21, () => fencers.fence());
    },
    events: '20 failed, 46 n1 a reboot n3, 46 success',
  },
  'a repeated self-fencing request skips a hung peer': {
    up: [1, 2, 3],
    devices: { a: {} },
    request: { target: 'n1' },
    act(fencers) {
      fencers.hang(2);
      fencers.at(25, () => fencers.fence({ target: 'n1' }));
    },
    events: '20 failed, 25 n3 a reboot n1, 25 success',
  },
  'a peer that searches slowly is not taken for hung': {
    up: [1, 2],
    devices: { a: { ...DYNAMIC, takes_list: '40' } },
    constraints: ban('a', 'n1'),
    request: { timeout: 60_000 },
    events: '0 n2 a list, 40 n2 a reboot n3, 40 success',
  },
  'the stall after the death of the target fails nothing': {
    up: [1, 2, 3],
    devices: { a: { takes_reboot: '9' } },
    act: (fencers) => fencers.at(1, () => fencers.crash(3, 66)),
    events: '0 n1 a reboot n3, 67 success',
  },
  'a stall fails nothing with a timeout below the heartbeat interval': {
    up: [1, 2, 3],
    devices: { a: { takes_reboot: '1.5' } },
    request: { timeout: 2000 },
    act: (fencers) => fencers.at(1, () => fencers.crash(3, 66)),
    events: '0 n1 a reboot n3, 67 success',
  },
  'a stall does not leave the target of a remapped reboot off': {
    up: [1, 2, 3],
    devices: { a: {}, b: { takes_off: '2' } },
    levels: ['a,b'],
    act: (fencers) => fencers.at(1, () => fencers.crash(3, 66)),
    events: '0 n1 a off n3, 0 n1 b off n3, 67 n1 a on n3, 67 n1 b on n3, 67 success',
  },
  'a stall does not end the device query': {
    up: [1, 2, 3],
    devices: { a: { ...DYNAMIC, takes_list: '9' } },
    constraints: ban('a', 'n1') + ban('a', 'n3'),
    act: (fencers) => fencers.at(1, () => fencers.crash(3, 40)),
    events: '0 n2 a list, 41 n2 a reboot n3, 41 success',
  },
  "a stall does not count as a peer's missed heartbeat": {
    up: [1, 2, 3],
    devices: { a: { takes_reboot: '200' } },
    constraints: ban('a', 'n1') + ban('a', 'n3'),
    request: { timeout: 250_000 },
    act(fencers) {
      fencers.at(1, () => fencers.hang(2));
      fencers.at(2, () => fencers.crash(3, 40));
    },
    events: '0 n2 a reboot n3, 58 failed',
  },
  "slow round trips do not count against a peer's heartbeats": {
    up: [1, 2, 3],
    devices: { a: { takes_reboot: '200' } },
    constraints: ban('a', 'n1') + ban('a', 'n3'),
    request: { timeout: 250_000 },
    act: (fencers) =>
      fencers.at(1, () => {
        fencers.hang(2);
        fencers.latency = 3000;
      }),
    events: '0 n2 a reboot n3, 38 failed',
  },
  'ordinary round trips do not prolong the wait for a hung peer': {
    up: [1, 2],
    devices: { a: {} },
    act(fencers) {
      fencers.hang(2);
      fencers.latency = 240;
    },
    events: '20 n1 a reboot n3, 21 success',
  },
  'no self-fencing without a watchdog timeout': { up: [1, 3], devices: { watchdog: {} }, events: '0 failed' },
  'a watchdog timeout longer than all others': { watchdog: '70', events: '70 success' },
  'a long watchdog timeout for a target that is up': { up: [1, 3], watchdog: '70', events: '0 n3 panics, 70 success' },
  'the watchdog as the last level, after a slow one': {
    watchdog: '70',
    devices: { a: { pcmk_reboot_timeout: '50', takes_reboot: '99' } },
    levels: ['a', 'watchdog'],
    events: '0 n1 a reboot n3, 120 success',
  },
  'the watchdog timeout runs after the delay': {
    up: [1, 3],
    watchdog: '10',
    request: { delay: 15_000 },
    events: '15 n3 panics, 25 success',
  },
  'a device may be slower than the watchdog': {
    up: [1, 3],
    watchdog: '10',
    devices: { a: { takes_reboot: '15' } },
    events: '0 n1 a reboot n3, 15 success',
  },
  'a target that has not left has not self-fenced': {
    up: [1, 3],
    watchdog: '10',
    devices: { a: { takes_reboot: '99' } },
    constraints: ban('a', 'n1'),
    events: '0 n3 a reboot n3, 20 n3 panics, 30 success',
  },
  'a started watchdog device never resets the wrong node': {
    watchdog: '10',
    devices: { watchdog: {} },
    act: (fencers) =>
      fencers.ask({
        kind: 'register',
        device: { id: 'watchdog', agent: 'fence_watchdog', parameters: { pcmk_host_list: 'n1 n3' } },
      }),
    events: '10 success',
  },
  'a watchdog device with another id never resets the wrong node': { devices: { watchdog2: {} }, events: '0 failed' },
  'the watchdog host list holds where its device is banned': {
    watchdog: '10',
    devices: { watchdog: { pcmk_host_list: 'n2' } },
    constraints: ban('watchdog', 'n1'),
    events: '0 failed',
  },
  'a remote node is not assumed to self-fence without its promise': {
    watchdog: '10',
    resources: '<primitive id="far" class="ocf" provider="pacemaker" type="remote"/>',
    request: { target: 'far' },
    events: '0 failed',
  },
  'a reboot becomes an off if the agent has no reboot': {
    devices: { a: {} },
    traits: { a: { actions: ['on', 'off'] } },
    events: '0 n1 a off n3, 0 success',
  },
  'a device whose agent has no on leaves the target off': {
    devices: { a: {}, b: {} },
    levels: ['a,b'],
    traits: { a: { actions: ['off'] } },
    events: '0 n1 a off n3, 0 n1 b off n3, 0 n1 b on n3, 0 success',
  },
  'the base delay is limited to the maximum': {
    devices: { a: { pcmk_delay_base: '9', pcmk_delay_max: '4' } },
    events: '4 n1 a reboot n3, 4 success',
  },
  'a requested delay of -1 disables the delays of the device': {
    devices: { a: { pcmk_delay_base: '9' } },
    request: { delay: -1 },
    events: AT_ONCE,
  },
  'a failed list is replaced by status': {
    devices: { a: { fails: 'list', pcmk_list_retries: '1' } },
    traits: { a: { actions: ['reboot', 'list', 'status'] } },
    act: (fencers) => fencers.at(5, () => fencers.fence()),
    events: '0 n1 a list, 0 failed, 5 n1 a status n3, 5 n1 a status n3, 5 n1 a reboot n3, 5 success',
  },
  'the list of targets is cached for a minute': {
    devices: { a: DYNAMIC },
    act: (fencers) => [59, 61].map((seconds) => fencers.at(seconds, () => fencers.fence())),
    events: `0 n1 a list, ${AT_ONCE}, 59 n1 a reboot n3, 59 success, 61 n1 a list, 61 n1 a reboot n3, 61 success`,
  },
  'an action that must run on the target runs there': {
    up: [1, 3],
    devices: { a: {} },
    traits: { a: { onTarget: ['on'] } },
    request: { action: 'on' },
    events: '0 n3 a on n3, 0 success',
  },
  'unfencing uses every device that requires it, also outside the level': {
    devices: { a: {}, b: {}, c: {}, d: {} },
    levels: ['a,b'],
    traits: { b: { unfences: true }, c: { unfences: true } },
    request: { action: 'on' },
    events: '0 n1 a on n3, 0 n1 b on n3, 0 n1 c on n3, 0 success',
  },
  'unfencing fails while the target is being fenced': {
    devices: { a: { takes_reboot: '5' } },
    act: (fencers) => fencers.at(2, () => fencers.fence({ action: 'on' })),
    events: '0 n1 a reboot n3, 2 failed, 5 success',
  },
  'fencing waits for a pending unfencing': {
    devices: { a: { takes_on: '5', pcmk_action_limit: '2' } },
    request: { action: 'on' },
    act: (fencers) => fencers.at(2, () => fencers.fence()),
    events: '0 n1 a on n3, 5 success, 5 n1 a reboot n3, 5 success',
  },
  'fencing waits for an unfencing that may take longer than itself': {
    devices: { a: { takes_on: '50', pcmk_on_timeout: '60', pcmk_action_limit: '2' } },
    request: { action: 'on' },
    act: (fencers) => fencers.at(2, () => fencers.fence()),
    events: '0 n1 a on n3, 50 success, 50 n1 a reboot n3, 50 success',
  },
  'an unfencing does not time out while its agent runs': {
    devices: { a: { pcmk_host_list: 'x n3', takes_reboot: '15', takes_on: '18' }, b: { pcmk_host_list: 'n3' } },
    request: { action: 'on' },
    levels: ['a'],
    act: (fencers) => {
      fencers.fence({ target: 'x' });
      fencers.at(20, () => {
        fencers.configure({ devices: { b: {} }, levels: ['b'] });
        fencers.fence({ action: 'off' });
      });
    },
    events: '0 n1 a reboot x, 15 n1 a on n3, 15 success, 33 success, 33 n1 b off n3, 33 success',
  },
  'fencing waits for the agent of an unfencing whose owner is lost': {
    up: [1, 2, 3],
    devices: { a: { takes_on: '15' } },
    traits: { a: { onTarget: ['on'] } },
    request: { action: 'on' },
    act: (fencers) => {
      fencers.at(2, () => fencers.lose(1));
      fencers.at(3, () => fencers.fence({ action: 'off' }, 2));
    },
    events: '0 n3 a on n3, 15 n2 a off n3, 15 success',
  },
  'fencing does not wait for ever for an unfencing that cannot be killed': {
    devices: { a: { unkillable: 'on n1', pcmk_action_limit: '2' } },
    request: { action: 'on' },
    act: (fencers) => fencers.at(2, () => fencers.fence()),
    events: '0 n1 a on n3, 32 failed, 32 n1 a reboot n3, 32 success',
  },
  'a recent success answers a request with a tolerance for it': {
    devices: { a: {} },
    act(fencers) {
      fencers.at(5, () => fencers.fence({ tolerance: 10_000 }));
      fencers.at(6, () => fencers.fence({ tolerance: 10_000, action: 'off' }));
      fencers.at(15, () => fencers.fence({ tolerance: 10_000 }));
    },
    events: `${AT_ONCE}, 5 success, 6 n1 a off n3, 6 success, 15 n1 a reboot n3, 15 success`,
  },
  'a recent failure does not': {
    devices: { a: { fails: 'reboot', pcmk_reboot_retries: '1' } },
    act: (fencers) => fencers.at(5, () => fencers.fence({ tolerance: 10_000 })),
    events: '0 n1 a reboot n3, 0 failed, 5 n1 a reboot n3, 5 failed',
  },
  'no agent begins after the loss of quorum': {
    devices: { a: { pcmk_delay_base: '9' } },
    act: (fencers) => fencers.at(2, () => fencers.setQuorum(false)),
    events: '9 failed',
  },
  'no further level is tried after the loss of quorum, though it has returned': {
    devices: { a: { takes_reboot: '5', fails: 'reboot', pcmk_reboot_retries: '1' }, b: {} },
    levels: ['a', 'b'],
    act: (fencers) => [false, true].map((quorate, at) => fencers.at(at + 1, () => fencers.setQuorum(quorate))),
    events: '0 n1 a reboot n3, 5 failed',
  },
  'a request that was made with quorum fails if it arrives without': {
    devices: { a: {} },
    request: { hadQuorum: true },
    act: (fencers) => fencers.setQuorum(false),
    events: '0 failed',
  },
  'a request that was made without quorum is performed': {
    devices: { a: {} },
    request: { hadQuorum: false },
    act: (fencers) => fencers.setQuorum(false),
    events: AT_ONCE,
  },
  'the loss of quorum does not leave the target of a remapped reboot off': {
    devices: { a: { takes_on: '5' }, b: {} },
    levels: ['a,b'],
    act: (fencers) => fencers.at(2, () => fencers.setQuorum(false)),
    events: '0 n1 a off n3, 0 n1 b off n3, 0 n1 a on n3, 5 n1 b on n3, 5 success',
  },
  'the last level fails': {
    devices: { a: { fails: 'reboot', pcmk_reboot_retries: '1' } },
    levels: ['a'],
    events: '0 n1 a reboot n3, 0 failed',
  },
  'the next level is tried after an agent that cannot be killed': {
    devices: { a: { unkillable: 'reboot n1' }, b: {} },
    levels: ['a', 'b'],
    events: '0 n1 a reboot n3, 32 n1 b reboot n3, 32 success',
  },
  'an operation ends after its only agent could not be killed': {
    devices: { a: { unkillable: 'reboot n1' } },
    events: '0 n1 a reboot n3, 32 failed',
  },
  'an on that cannot be killed does not fail a remapped reboot': {
    devices: { a: { unkillable: 'on n1' }, b: {} },
    levels: ['a,b'],
    events: '0 n1 a off n3, 0 n1 b off n3, 0 n1 a on n3, 24 n1 b on n3, 24 success',
  },
  'a remapped reboot succeeds though the only node with a device is lost before its on': {
    up: [1, 2],
    devices: { a: {}, b: { takes_off: '5' } },
    levels: ['a,b'],
    constraints: ban('a', 'n1') + ban('b', 'n2'),
    act: (fencers) => fencers.at(2, () => fencers.lose(2)),
    events: '0 n2 a off n3, 0 n1 b off n3, 5 n1 b on n3, 5 success',
  },
  'the device query times out': {
    up: [1, 2],
    devices: { a: { ...DYNAMIC, takes_list: '99', pcmk_list_timeout: '100' } },
    constraints: ban('a', 'n1'),
    events: '0 n2 a list, 24 failed',
  },
  'an unverified device is used once the device query has timed out': {
    up: [1, 2],
    devices: { a: { pcmk_reboot_timeout: '60' }, b: { ...DYNAMIC, takes_list: '99', pcmk_list_timeout: '100' } },
    constraints: ban('b', 'n1') + ban('a', 'n2'),
    events: '0 n2 b list, 24 n1 a reboot n3, 24 success',
  },
};

/** By scenario, the log lines that no earlier one has. */
const logs: string[] = [];
const logged = new Set<string>();

for (const [name, { up = [1], traits, request, act, events, ...setup }] of Object.entries(SCENARIOS)) {
  t.test(name, async (t) => {
    const fencers = new Fencers();
    const { timeline } = fencers.host;
    fencers.describe = async (agent) => ({ ...TRAITS, ...traits?.[agent.replace('fence_', '')] });
    for (const id of up) await fencers.start(id);
    fencers.configure(setup);
    await timeline.play(10);
    act?.(fencers);
    await timeline.play(10);
    fencers.fence(request);
    await timeline.play(300_000);
    t.equal(fencers.events.join(', '), events);
    const fresh = fencers.log
      .map((line) => line.replace(/^n\d | \| id=\w+$/g, ''))
      .filter((line) => !logged.has(line) && logged.add(line));
    if (fresh.length > 0) logs.push([name, ...fresh].join('\n  '));
  });
}

t.test('operators and their scripts can rely on the log', async (t) => {
  matchGolden(t, 'fencer-log.txt', `${logs.join('\n')}\n`);
});
