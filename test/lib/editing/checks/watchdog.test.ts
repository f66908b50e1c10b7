import t from 'tap';
import { unwatchedWarnings } from '../../../../cib/options/self-fencing.js';
import { parseXml } from '../../../../cib/xml/parse.js';
import { type RunningSbd, watchdogProblems } from '../../../../lib/editing/checks/watchdog.js';

/**
 * sbd does not watch bob.
 * @param listed the host list of the watchdog device
 */
const cibWith = (timeout: string, listed = '') =>
  parseXml(`<cib><configuration><crm_config><cluster_property_set id="o">
    <nvpair id="t" name="stonith-watchdog-timeout" value="${timeout}"/></cluster_property_set></crm_config>
    <nodes><node id="1" uname="alice"/><node id="2" uname="bob"><instance_attributes id="b">
      <nvpair id="u" name="sbd-unwatched" value="true"/></instance_attributes></node></nodes>
    <resources><primitive id="watchdog" class="stonith" type="fence_watchdog"><instance_attributes id="w">
      <nvpair id="l" name="pcmk_host_list" value="${listed}"/></instance_attributes></primitive></resources>
    </configuration></cib>`);

const CASES: readonly (readonly [timeout: string, listed: string, sbd: RunningSbd, problem?: RegExp])[] = [
  ['0', '', { missingOn: 'alice', seconds: 5 }],
  ['15s', '', {}, /cannot apply to bob, because sbd does not watch it/],
  ['-1', '', {}, /cannot apply to bob/],
  ['15s', 'alice', { seconds: 5 }],
  ['15s', 'alice', { missingOn: 'bob' }],
  ['15s', 'alice', { missingOn: 'alice' }, /would shut down alice, because sbd does not run there/],
  ['3s', 'alice', { seconds: 5 }, /of 3s would shut the nodes down.*set 15s or more/],
];

t.test('settings that would shut a node down or leave it without fencing', async (t) => {
  for (const [timeout, listed, sbd, problem] of CASES) {
    const found = watchdogProblems(cibWith(timeout, listed), 0, sbd);
    t.match([found.length, ...found], problem ? [1, problem] : [0], `${timeout} for ${listed || 'all'}`);
  }
});

t.test('the status names the node and the commands', async (t) => {
  t.match(unwatchedWarnings(cibWith('15s'), 0), [/does not watch bob/, /crm cluster restart.*--confirm bob/]);
  t.same(unwatchedWarnings(cibWith('0'), 0), []);
});
