import t from 'tap';
import { parseXml } from '../../../../cib/xml/parse.js';
import { releaseSeconds } from '../../../../lib/setup/bootstrap/ticket-release.js';
import { cibWith, pairs, primitive, type Sections } from '../../../harness/cib.js';

const stopping = (id: string, timeout: string): string =>
  primitive(id, `<operations><op id="${id}-stop" name="stop" interval="0" timeout="${timeout}"/></operations>`);
const resources = `<group id="g">${stopping('a', '2min')}${stopping('b', '30s')}</group>${stopping('c', '100s')}`;
const tie = (id: string): string => `<rsc_ticket id="t-${id}" rsc="${id}" ticket="ticketA"/>`;

const CASES: readonly (readonly [string, Sections, number])[] = [
  ['no resources', {}, 20 + 60],
  [
    'a default timeout',
    { defaults: `<op_defaults>${pairs('meta_attributes', 'd', { timeout: 600 })}</op_defaults>` },
    660,
  ],
  ['the slowest service', { resources }, 150 + 60],
  ['all services of the ticket', { resources, constraints: tie('a') + tie('c') }, 250 + 60],
];

for (const [name, sections, seconds] of CASES)
  t.test(name, async (t) => t.equal(releaseSeconds(parseXml(cibWith(sections)), ['ticketA'], 0), seconds));
