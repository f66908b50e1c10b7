/**
 * Serves upstream's pcs-web-ui, if it is installed. It can show the cluster, and run the commands of pcsd's API and of
 * actions.ts. Other changes need the built-in web UI.
 */

import { existsSync, readFileSync } from 'node:fs';
import { extname, join } from 'node:path';
import { unpack } from '../../cib/cluster/unpack.js';
import { CibError, ignoreCode } from '../../cib/result/error.js';
import { upgradeConfigured } from '../../cib/upgrade/configured.js';
import type { LiveClient } from '../../lib/clients/cib/client.js';
import { withClient } from '../../lib/clients/with-client.js';
import { effectivePermissions, type User } from '../../lib/pcsd/access.js';
import { handleApi } from '../../lib/pcsd/api/api.js';
import { configurationOf } from '../../lib/pcsd/cluster.js';
import {
  type Exchange,
  type Handler,
  type Handlers,
  type HttpResponse,
  MAX_LOGIN_BYTES,
} from '../../lib/pcsd/exchange.js';
import { PATHS, type PcsdHost } from '../../lib/pcsd/host.js';
import { runIfAllowed } from '../../lib/pcsd/remote.js';
import { readCib } from '../access.js';
import { run } from '../change/commands.js';
import { actionsWith } from './actions.js';
import { type ServicesByNode, servicesOfNodes } from './services.js';
import { clusterStatus, unknownStatus } from './status.js';

/** The sessions and cluster access that pcs-web-ui shares with the built-in web UI. */
export interface SiteServices {
  userOf(exchange: Exchange): User | undefined;
  /** @returns the session cookie, or an error response */
  logIn(form: URLSearchParams, exchange: Exchange): Promise<{ readonly cookie: string } | HttpResponse>;
  /** @returns the cookie that ends the session */
  logOut(exchange: Exchange): string;
  /** Connects to the CIB under the user's ACLs. */
  cib(user: User): Promise<LiveClient>;
  now(): number;
}

/** The directories in which distributions install pcs-web-ui. */
const DIRECTORIES = ['/usr/share/pcsd/public/ui', '/usr/lib/pcsd/public/ui'];
const TYPES: Readonly<Record<string, string>> = {
  '.html': 'text/html',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.json': 'application/json',
  '.png': 'image/png',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
};

const UNAUTHORIZED: HttpResponse = { status: 401, body: '{"notauthorized":"true"}' };
const json = (value: unknown): HttpResponse => ({
  status: 200,
  body: JSON.stringify(value),
  headers: { 'Content-Type': 'application/json' },
});

/** @param directory the location of pcs-web-ui's files */
export function pcsWebUi(services: SiteServices, directory = DIRECTORIES.find(existsSync)): Handlers {
  const actions = actionsWith((user) => services.cib(user));

  /** Requires a session, and a header that a cross-site form cannot send. */
  const guarded =
    (handler: (exchange: Exchange, user: User) => Promise<HttpResponse>): Handler =>
    async (exchange) => {
      const user = services.userOf(exchange);
      if (!user || !isAjax(exchange)) return UNAUTHORIZED;
      return handler(exchange, user).catch((error: unknown) => {
        if (error instanceof CibError) return { status: error.code === 'EACCES' ? 403 : 400, body: error.message };
        throw error;
      });
    };

  const ui: Handler = async (exchange) => {
    const { path, request } = exchange;
    if (path === 'login' && request.method === 'POST' && isAjax(exchange)) {
      const reply = await services.logIn(new URLSearchParams(await exchange.body(MAX_LOGIN_BYTES)), exchange);
      return 'cookie' in reply
        ? { status: 200, body: '', headers: { 'Set-Cookie': reply.cookie } }
        : reply.status === 403
          ? UNAUTHORIZED
          : reply;
    }
    if (path === 'logout') return { status: 200, body: 'OK', headers: { 'Set-Cookie': services.logOut(exchange) } };
    return serveFile(directory, path);
  };

  return {
    ui,
    'imported-cluster-list': guarded(async ({ host }, user) => {
      const { cluster_name: name, status } = await statusFor(services, host, user);
      const isUnconfigured = status === 'unknown' && name === '';
      return json({ cluster_list: isUnconfigured ? [] : [{ name }] });
    }),
    managec: guarded(async (exchange, user) => {
      const name = exchange.path.split('/').slice(1).join('/');
      const command = /^api\/v1\/([\w-]+)$/.exec(name)?.[1];
      if (command !== undefined) return handleApi(exchange, `v1/${command}/v1`, user);
      const action = Object.hasOwn(actions, name) ? actions[name] : undefined;
      if (action) return runIfAllowed(exchange, action, new Map(new URLSearchParams(await exchange.body())), user);
      if (name === 'get_permissions') return json(permissionsFor(exchange.host));
      if (name === 'cluster_status')
        return json(await statusFor(services, exchange.host, user, await servicesOfNodes(exchange.host, user)));
      if (name === 'get_cluster_properties_definition') {
        return { ...json(null), body: (await run(['property', name], services.now)).output };
      }
      return { status: 404, body: 'Use the built-in web UI at / for this action' };
    }),
  };
}

async function statusFor(services: SiteServices, host: PcsdHost, user: User, ofNodes?: ServicesByNode) {
  const status = await withClient(services.cib(user), async (client) => {
    const { root } = await upgradeConfigured(await readCib(client));
    return clusterStatus(unpack(root, { now: services.now() }), user.name, ofNodes);
  }).catch(ignoreCode('ENOTCONN'));
  return status ?? unknownStatus(configurationOf(host));
}

const labelledCode = (code: string, label: string, description = '') => ({ code, label, description });

const permissionsFor = (host: PcsdHost) => ({
  user_types: [labelledCode('user', 'User'), labelledCode('group', 'Group')],
  permission_types: [
    labelledCode('read', 'Read', 'View the cluster'),
    labelledCode('write', 'Write', 'Modify the cluster'),
    labelledCode('grant', 'Grant', 'Manage permissions'),
    labelledCode('full', 'Full', 'Full access, including keys'),
  ],
  permissions_dependencies: { also_allows: { write: ['read'], full: ['read', 'write', 'grant'] } },
  users_permissions: effectivePermissions(host.read(PATHS.settings)?.toString('utf8')),
});

const isAjax = ({ request }: Exchange): boolean => request.headers['x-requested-with'] === 'XMLHttpRequest';

/** A static file. All other paths under `/ui` are client-side routes, and get index.html. */
function serveFile(directory: string | undefined, path: string): HttpResponse {
  if (directory === undefined) return { status: 404, body: 'pcs-web-ui is not installed; the built-in web UI is at /' };
  const isFile = /^(?:[\w-][\w.-]*\/)*[\w-]+\.[\w.]+$/.test(path) && existsSync(join(directory, path));
  const file = join(directory, isFile ? path : 'index.html');
  return {
    status: 200,
    body: readFileSync(file),
    headers: { 'Content-Type': TYPES[extname(file)] ?? 'application/octet-stream', 'Cache-Control': 'no-cache' },
  };
}
