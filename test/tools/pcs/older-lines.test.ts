import t from 'tap';
import { translateLegacyLine } from '../../../tools/pcs/cli/older-lines.js';

/** Legacy command lines and their translations; undefined if none is needed. */
const LINES: Readonly<Record<string, string | undefined>> = {
  'cluster standby n1': 'node standby n1',
  '-f cib.xml cluster unstandby n1': '-f cib.xml node unstandby n1',
  '--debug cluster quorum status': '--debug quorum status',
  'cluster verify -V': 'cluster verify --full',
  'constraint colocation add Master with a': undefined,
  'constraint colocation add a with master 100': undefined,
  'property set --node n1 rack=1': 'node attribute n1 rack=1',
  'property set --node=n1 rack=1': 'node attribute n1 rack=1',
  'property set maintenance-mode=true': undefined,
  'resource create db ocf:a:b x=1 --master notify=true':
    'resource create db ocf:a:b x=1 promotable db-master notify=true',
  'resource create db ocf:a:b master': 'resource create db ocf:a:b promotable db-master',
  'resource create db ocf:a:b --master meta notify=true': 'resource create db ocf:a:b promotable db-master notify=true',
  'resource move db --master': 'resource move db --promoted',
  'resource show --groups': 'resource group list',
  'resource create a ocf:a:b --clone': 'resource create a ocf:a:b clone',
  'resource create a ocf:a:b': undefined,
  'resource create a ocf:a:b role=master op monitor interval=1 meta role=slave': undefined,
  'resource create --group g master ocf:a:b': undefined,
  'resource create master ocf:a:b': undefined,
  'resource failcount reset a n1': 'resource cleanup a node=n1',
  'resource failcount show a n1': 'resource failcount show a node=n1',
  'resource failcount show a node=n1': undefined,
  'resource cleanup a --node n1': 'resource cleanup a node=n1',
  'stonith cleanup --node=n1': 'stonith cleanup node=n1',
  'cluster verify -V cib.xml': 'cluster verify --full -f cib.xml',
  'resource master m a notify=true': 'resource promotable a m notify=true',
  'resource master a': 'resource promotable a a-master',
  'constraint colocation add a b -INFINITY': 'constraint colocation add a with b -INFINITY',
  'resource standby n1': undefined,
  'resource show --groups -f x': '-f x resource group list',
  'resource master -f x m a': '-f x resource promotable a m',
  'resource move-with-constraint db --master': 'resource move-with-constraint db --promoted',
  'resource move db n1 lifetime=P1D --master': 'resource move-with-constraint db n1 lifetime=P1D --promoted',
  'resource move db --autodelete': 'resource move db',
  'resource description db -- --master': undefined,
  'stonith create --group g f fence_x a=1': 'resource create --group g f stonith:fence_x a=1',
  'stonith disable f --safe': 'resource disable f --safe',
  'property unset --node n1 rack': 'node attribute n1 rack=',
  'acl target create bob': 'acl user create bob',
  'cluster pcsd-status n1': undefined,
  'status groups': 'resource group list',
};

for (const [line, today] of Object.entries(LINES)) {
  t.test(`pcs ${line}`, async (t) => t.equal(translateLegacyLine(line.split(' '))?.join(' '), today));
}
