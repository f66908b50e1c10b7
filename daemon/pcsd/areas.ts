import { api } from '../../lib/pcsd/api/api.js';
import type { Area } from '../../lib/pcsd/exchange.js';
import { remote } from '../../lib/pcsd/remote.js';

/** What of pcsd answers which addresses, by the first part of the path; that of `/` is ''. */
export const AREAS: Readonly<Record<string, Area>> = { api, remote };
