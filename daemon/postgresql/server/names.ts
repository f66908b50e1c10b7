/** The names by which servers know each other. */
import { createHash } from 'node:crypto';
import type { Term } from '../core/terms.js';
import type { Address } from '../core/view.js';

export const ROLE = 'metronome_replication';
export const SLOT_PREFIX = 'metronome_';

const digest = (text: string): string => createHash('sha256').update(text).digest('hex').slice(0, 10);

/** PostgreSQL ignores the case of these names, truncates them, and allows few characters in that of a slot. */
export const standbyName = (node: string): string =>
  /^[a-z\d_]{1,30}$/.test(node)
    ? node
    : `${node
        .toLowerCase()
        .replaceAll(/[^a-z\d]/g, '_')
        .slice(0, 30)}_${digest(node)}`;

export const slotName = (node: string, { epoch, number, id }: Term): string =>
  `${SLOT_PREFIX}${standbyName(node)}_${digest(`${epoch} ${number} ${id}`)}`;

/** The keepalives end a copy or a rewind whose source has lost power. */
export function connectionString({ host, port }: Address, passfile: string, application: string): string {
  const values = { host, port, user: ROLE, dbname: 'postgres', passfile, application_name: application };
  const limits = { connect_timeout: 10, keepalives_idle: 10, keepalives_interval: 5, keepalives_count: 3 };
  return Object.entries({ ...values, ...limits })
    .map(([name, value]) => `${name}='${String(value).replaceAll(/['\\]/g, '\\$&')}'`)
    .join(' ');
}
