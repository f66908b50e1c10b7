import t from 'tap';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';

const at = (day: number, hour: number, minute: number): number => new Date(2027, 0, day, hour, minute).getTime();

function recheck(spec: string, now: number, safeguards = true): number {
  const cib = parseXml(`<cib validate-with="pacemaker-4.0" epoch="1" have-quorum="1"><configuration><crm_config/>
    <nodes><node id="1" uname="node1"/></nodes>
    <resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
    <constraints><rsc_location id="ban" rsc="web"><rule id="rule" score="-INFINITY">
      <date_expression id="date" operation="date_spec"><date_spec id="spec" ${spec}/></date_expression>
    </rule></rsc_location></constraints></configuration><status/></cib>`);
  return schedule(cib, { now, safeguards }).recheckBy * 1000;
}

t.test('the scheduler asks to run again when a date spec begins or ceases to hold', async (t) => {
  t.equal(recheck('hours="9-16"', at(5, 8, 7)), at(5, 9, 0));
  t.equal(recheck('hours="9-16"', at(5, 9, 0)), at(5, 17, 0));
  t.equal(recheck('hours="2" minutes="10-19"', at(5, 2, 12)), at(5, 2, 20));
  t.equal(recheck('weekdays="6-7"', at(8, 12, 0)), at(9, 0, 0));
  t.equal(recheck('years="2020"', at(5, 8, 7)), 0);
  t.equal(recheck('hours="9-16"', at(5, 8, 7), false), 0, 'Pacemaker does not');
});
