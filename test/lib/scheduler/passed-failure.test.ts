/** A monitor has failed, succeeded again, and was then cancelled for a promotion that did not happen. */

import t from 'tap';
import { parameterDigest } from '../../../cib/cluster/operations/digest.js';
import { parseXml } from '../../../cib/xml/parse.js';
import { schedule } from '../../../lib/scheduler/schedule.js';
import { primitive } from '../../harness/cib.js';
import { cibOf, NOW } from './placed.js';

const DIGEST = parameterDigest(new Map([['CRM_meta_timeout', '20000']]));

function startsMonitor(isCancelled: boolean): boolean {
  const monitor = '<operations><op id="m" name="monitor" interval="10s"/></operations>';
  const cib = parseXml(cibOf({ nodes: ['n1'], resources: primitive('db', monitor), active: { db: 'n1' } }));
  const history = [...cib.walk()].find(({ name }) => name === 'lrm_resource');
  const entry = (id: string, exit: number, time: number) =>
    parseXml(`<lrm_rsc_op id="${id}" operation_key="db_monitor_10000" operation="monitor" call-id="2" rc-code="${exit}"
      op-digest="${DIGEST}" op-status="0" interval="10000" last-rc-change="${time}" transition-key="2:2:0:x" transition-magic="0:${exit};2:2:0:x"/>`);
  history?.set('passed-failure', '100;2:2:0:x').append(entry('db_last_failure_0', 1, 100));
  if (!isCancelled) history?.append(entry('db_monitor_10000', 0, 110));
  const { graph } = schedule(cib, { now: NOW, safeguards: true });
  return graph?.synapses.some(({ action }) => action.key === 'db_monitor_10000') === true;
}

t.equal(startsMonitor(true), true, 'the entry of the failure does not stand for a running monitor');
t.equal(startsMonitor(false), false, 'a running monitor is left alone');
