import { api } from '../../lib/pcsd/api/api.js';
import type { Area } from '../../lib/pcsd/exchange.js';
import { remote } from '../../lib/pcsd/remote.js';

/** Request handlers by the first path segment, which is '' for `/`. */
export const AREAS: Readonly<Record<string, Area>> = { api, remote };
