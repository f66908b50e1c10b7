/** The port that Corosync uses for a link. It is the same on every node. */
import { type Section, valuesAt } from '../../corosync/document.js';
import { linkOption } from './edit.js';

const FIRST_PORT = 5405;

/** The firewall rules cover eight knet links. `udp` also uses `port - 1`. */
export const defaultPort = (link: number, transport = 'knet'): number => FIRST_PORT + (transport === 'knet' ? link : 0);

export const portOf = (root: Section, link: number): number =>
  Number(linkOption(root, link, 'mcastport')) || defaultPort(link, valuesAt(root, 'totem.transport').at(-1));
