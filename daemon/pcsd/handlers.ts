import { api } from '../../lib/pcsd/api/api.js';
import type { Handler } from '../../lib/pcsd/exchange.js';
import { remote } from '../../lib/pcsd/remote.js';

/** Request handlers by the first path segment, which is '' for `/`. */
export const HANDLERS: Readonly<Record<string, Handler>> = { api, remote };
