import { isUtf8 } from 'node:buffer';
import { backUpDamagedTokens, newToken, parseTokens, SUPERUSER, type User } from './access.js';
import { type Exchange, type HttpResponse, MAX_LOGIN_BYTES } from './exchange.js';
import { PATHS, type PcsdHost } from './host.js';
import { groupsOf } from './login.js';
import { isPermitted } from './restriction.js';
import { type Form, type Route, runRoute } from './routes/route.js';
import { ROUTES } from './routes/table.js';

/** `/remote/NAME`: the requests of `pcs` and of other hosts. */

const UNAUTHORIZED: HttpResponse = { status: 401, body: '{"notauthorized":"true"}' };
const FORBIDDEN: HttpResponse = { status: 403, body: 'Permission denied' };

export async function remote(exchange: Exchange): Promise<HttpResponse> {
  const { path, query } = exchange;
  const isLogin = path === 'auth';
  const user = isLogin ? undefined : userOf(exchange);
  if (!isLogin && !user) return UNAUTHORIZED;
  const form = new Map([...query, ...parseForm(await exchange.body(user ? undefined : MAX_LOGIN_BYTES))]);
  if (!user) return issueToken(exchange, form);
  const route = Object.hasOwn(ROUTES, path) ? ROUTES[path] : undefined;
  if (!route) return { status: 404, body: '{"error": "Unknown Request"}' };
  return runIfAllowed(exchange, route, form, user);
}

/** Runs a route if the user has the permission that it needs. */
export async function runIfAllowed(
  { host, path }: Exchange,
  route: Route,
  form: Form,
  user: User,
): Promise<HttpResponse> {
  if (!(await isPermitted(host, user, route))) return FORBIDDEN;
  host.log('info', `${user.name}: ${path}`);
  return runRoute(route, form, host, user);
}

/** Percent-decodes text into bytes. */
const percentDecode = (text: string): Buffer =>
  Buffer.from(
    Buffer.from(text)
      .toString('latin1')
      .replaceAll('+', ' ')
      .replace(/%([0-9a-f]{2})/gi, (_, byte) => String.fromCharCode(Number.parseInt(byte, 16))),
    'latin1',
  );

/** Parses a form. Binary values, such as archives, are decoded as Latin-1. */
const parseForm = (body: string): (readonly [string, string])[] =>
  body.split('&').map((field) => {
    const [name = '', ...value] = field.split('=');
    const bytes = percentDecode(value.join('='));
    return [percentDecode(name).toString('utf8'), bytes.toString(isUtf8(bytes) ? 'utf8' : 'latin1')];
  });

const readTokens = (host: PcsdHost) => parseTokens(host.read(PATHS.tokens)?.toString('utf8') ?? '[]');

const parseCookies = ({ request }: Exchange): ReadonlyMap<string, string> =>
  new Map(
    (request.headers.cookie ?? '').split(';').map((cookie) => {
      const [name = '', ...value] = cookie.trim().split('=');
      return [name, value.join('=')] as const;
    }),
  );

/** The user on whose behalf another host claims to send a request. */
export const claimedUser = (exchange: Exchange): string | undefined => parseCookies(exchange).get('CIB_user');

/** The owner of a request's token, or else the local user. Other hosts use hacluster's token, and name their caller. */
export function userOf(exchange: Exchange): User | undefined {
  const { host, localUser } = exchange;
  const cookies = parseCookies(exchange);
  const token = cookies.get('token');
  const name = token ? readTokens(host).find((entry) => entry.token === token)?.username : localUser?.name;
  if (name === undefined) return undefined;
  const claimed = cookies.get('CIB_user');
  if (name !== SUPERUSER || !claimed || claimed === SUPERUSER) return { name, groups: groupsOf(name) };
  const groups = Buffer.from(cookies.get('CIB_user_groups') ?? '', 'base64').toString('utf8');
  return { name: claimed, groups: groups.split(' ').filter(Boolean) };
}

/** Responds with a new token, or with an empty body if the login fails. */
async function issueToken(
  { host, logIn, address }: Exchange,
  form: ReadonlyMap<string, string>,
): Promise<HttpResponse> {
  const result = await logIn(form.get('username') ?? '', form.get('password') ?? '', address);
  if (result.kind === 'refused') return { status: 200, body: '' };
  if (result.kind === 'later') {
    const headers = { 'Retry-After': String(result.seconds) };
    return { status: 429, body: `Too many login attempts, try again in ${result.seconds} s`, headers };
  }
  const token = newToken(result.user.name, host.now());
  const before = String(host.read(PATHS.tokens) ?? '');
  const warning = backUpDamagedTokens(PATHS.tokens, before, (path, text) => host.write(path, text, 0o600));
  if (warning) host.log('warning', warning);
  host.write(PATHS.tokens, `${JSON.stringify([...readTokens(host), token], null, 2)}\n`, 0o600);
  return { status: 200, body: token.token };
}
