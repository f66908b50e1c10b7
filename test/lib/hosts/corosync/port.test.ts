import t from 'tap';
import { parseDocument } from '../../../../lib/corosync/document.js';
import { portOf } from '../../../../lib/hosts/corosync/port.js';

const link = (option: string): string => `interface {\nlinknumber: 1\n${option}\n}\n`;
const portsWith = (totem: string): number[] => [0, 1].map((at) => portOf(parseDocument(`totem {\n${totem}}\n`), at));

t.same(portsWith(''), [5405, 5406]);
t.same(portsWith('transport: udpu\n'), [5405, 5405]);
t.same(portsWith(link('mcastport: 6000') + link('knet_link_priority: 1')), [5405, 6000], 'a repeated section');
