/**
 * The web page of a cluster. In: requests of browsers. Out: the page, what it shows, and the events by which it
 * changes; and changes of the cluster, as the user who has logged in may make them.
 */

import type { IncomingMessage } from 'node:http';
import type { Clock } from '../lib/os/time/clock.js';
import { type Need, SUPERUSER, type User } from '../lib/pcsd/access.js';
import type { Areas } from '../lib/pcsd/exchange.js';
import { type Answer, type Area, type Exchange, LARGEST_LOGIN } from '../lib/pcsd/exchange.js';
import type { PcsdHost, Ran } from '../lib/pcsd/host.js';
import type { LogInResult } from '../lib/pcsd/login.js';
import { claimedUser, userOf } from '../lib/pcsd/remote.js';
import type { ClusterAccess } from './access.js';
import { Previews } from './change/previews.js';
import { Document } from './document.js';
import { ClusterFeeds } from './feeds.js';
import { type Door, pcsWebUi } from './pcs-web-ui/areas.js';
import { compressed, failure, json } from './reply.js';
import { ROUTES, sentBy } from './routes.js';
import { Sessions } from './sessions.js';
import { forward } from './via.js';
import type { State } from './view/update.js';

export interface SiteOptions {
  readonly access: ClusterAccess;
  readonly clock: Clock;
  readonly assets: ReadonlyMap<string, string>;
  /** It is served over TLS only. */
  readonly secure: boolean;
  /** Where the files of pcs-web-ui are, if not where packages put them. */
  readonly pcsWebUi?: string | undefined;
  /** Find out who it is by what the log-in form has sent. */
  identify(form: LogInForm, exchange: Exchange): Promise<LogInResult>;
  /** A session's user with their current groups; undefined if they may no longer log in. */
  refresh(user: User): User | undefined;
  /** As whom the CIB is asked for somebody; undefined: as this process. */
  actsAs(user: User): string | undefined;
  /** Whether somebody may look, or change something, as far as it is not for the CIB's ACLs to say. */
  may(user: User, need: Need, host: PcsdHost): boolean;
  /** Start the cluster's services on a node; on this host, if none is named. */
  start(node: string | undefined, host: PcsdHost): Promise<Ran>;
}

export interface LogInForm {
  readonly user?: unknown;
  readonly password?: unknown;
  /** Out of a link that lets in once. */
  readonly key?: unknown;
}

/** Somebody whose request this is. */
interface Visitor {
  readonly user: User;
  /** Another host asks for them: no browser is involved. */
  readonly isForwarded: boolean;
}

class Site {
  private readonly sessions = new Sessions();
  private readonly document: Document;
  private readonly feeds: ClusterFeeds;
  private readonly previews = new Previews();
  private readonly cookie: SessionCookie;

  constructor(private readonly options: SiteOptions) {
    this.document = new Document(options.assets);
    this.feeds = new ClusterFeeds(options.access, options.clock);
    this.cookie = new SessionCookie(options.secure);
  }

  /** The document, and in it what it shows first. */
  readonly root = async ({ request, host }: Exchange): Promise<Answer> =>
    this.document.with(await this.first(this.loggedIn(request), host));

  /** What the page asks for. */
  readonly page = async (exchange: Exchange): Promise<Answer | undefined> => {
    const { request, path, host } = exchange;
    const file = this.document.file(path);
    if (file) return file;
    const visitor = this.visitorOf(exchange);
    if (request.method === 'POST' && !visitor?.isForwarded && !isOwn(request)) return FOREIGN;
    if (path === 'login' && request.method === 'POST') return this.logIn(exchange);
    if (!visitor) return NOBODY;
    if (path === 'logout' && request.method === 'POST') {
      return json({}, { 'Set-Cookie': this.logOut(request) });
    }
    const route = Object.hasOwn(ROUTES, path) ? ROUTES[path] : undefined;
    if (!route || route.method !== request.method) return failure(404, 'Page not found.');
    const { access, clock, actsAs, start } = this.options;
    const { user } = visitor;
    // Only hacluster's token can act as another user. Any other would lend its owner's rights to the caller.
    if (visitor.isForwarded && ![undefined, SUPERUSER, user.name].includes(claimedUser(exchange))) return WRONG_TOKEN;
    const may = (need: Need): boolean => {
      const current = this.visitorOf(exchange);
      return current !== undefined && this.options.may(current.user, need, host);
    };
    if (!may(route.method === 'GET' ? 'read' : 'write')) return failure(403, 'Permission denied.');
    return route.run({
      as: actsAs(user),
      exchange,
      access,
      feeds: this.feeds,
      previews: this.previews,
      clock,
      may,
      start,
    });
  };

  /** The same of another cluster. */
  readonly via = async (exchange: Exchange): Promise<Answer | undefined> => {
    const user = this.loggedIn(exchange.request);
    if (!user) return NOBODY;
    if (exchange.request.method === 'POST' && !isOwn(exchange.request)) return FOREIGN;
    return forward(exchange, user, () => this.loggedIn(exchange.request) !== undefined);
  };

  private loggedIn(request: IncomingMessage): User | undefined {
    const user = this.sessions.find(this.cookie.in(request), this.options.clock.now());
    return user && this.options.refresh(user);
  }

  private visitorOf(exchange: Exchange): Visitor | undefined {
    const user = this.loggedIn(exchange.request);
    if (user) return { user, isForwarded: false };
    const other = userOf(exchange);
    return other && { user: other, isForwarded: true };
  }

  private async first(user: User | undefined, host: PcsdHost): Promise<unknown> {
    if (!user) return {};
    if (!this.options.may(user, 'read', host)) return { user: user.name, update: UNSEEN };
    return { user: user.name, update: await this.feeds.of(this.options.actsAs(user)).current() };
  }

  private async logIn(exchange: Exchange): Promise<Answer> {
    const result = await this.admit((await sentBy(exchange, LARGEST_LOGIN)) as LogInForm, exchange);
    return 'status' in result
      ? result
      : json(await this.first(result.user, exchange.host), { 'Set-Cookie': result.cookie });
  }

  /** Begin a session, or say why not. */
  private async admit(
    form: LogInForm,
    exchange: Exchange,
  ): Promise<{ readonly user: User; readonly cookie: string } | Answer> {
    const { identify, clock } = this.options;
    const result = await identify(form, exchange);
    if (result.kind === 'later') {
      const headers = { 'Retry-After': String(result.seconds) };
      return failure(429, `Too many login attempts. Try again in ${result.seconds} s.`, headers);
    }
    if (result.kind === 'refused')
      return failure(403, 'Invalid user name or password, or the user is not in the haclient group.');
    return { user: result.user, cookie: this.cookie.holding(this.sessions.begin(result.user, clock.now())) };
  }

  /** @returns the cookie without the session that it held */
  private logOut(request: IncomingMessage): string {
    this.sessions.end(this.cookie.in(request));
    return this.cookie.empty;
  }

  /** What the page of pcs needs, too. */
  readonly door: Door = {
    userOf: ({ request, host, localUser }) => {
      const user = this.loggedIn(request) ?? localUser;
      return user && this.options.may(user, 'read', host) ? user : undefined;
    },
    logIn: (form, exchange) => this.admit({ user: form.get('username'), password: form.get('password') }, exchange),
    logOut: ({ request }) => this.logOut(request),
    cib: (user) => this.options.access.cib(this.options.actsAs(user)),
    now: () => this.options.clock.now(),
  };
}

const NOBODY = failure(401, 'Your session has expired.');
const UNSEEN: State = { kind: 'lost', message: 'permission denied' };
const WRONG_TOKEN = failure(403, "This host was authenticated as another user. Run 'pcs host auth' as hacluster.");
const FOREIGN = failure(403, 'Cross-origin request refused.');

/** `/` is the page, what it asks for is below `/page`, and below `/via/HOST/page` that of another cluster. */
export function siteOf(options: SiteOptions): Areas {
  const { root, page, via, door } = new Site(options);
  const small =
    (area: Area): Area =>
    async (exchange) => {
      const answer = await area(exchange);
      return answer && compressed(exchange.request, answer);
    };
  return { '': small(root), page: small(page), via, ...pcsWebUi(door, options.pcsWebUi) };
}

/** The secret of a session, where no script sees it and no other site can send it. */
class SessionCookie {
  private readonly name: string;
  private readonly attributes: string;

  constructor(secure: boolean) {
    // With this prefix browsers take it from this host only, and over TLS.
    this.name = secure ? '__Host-session' : 'session';
    this.attributes = `Path=/; HttpOnly; SameSite=Strict${secure ? '; Secure' : ''}`;
  }

  holding = (secret: string): string => `${this.name}=${secret}; ${this.attributes}`;

  get empty(): string {
    return `${this.holding('')}; Max-Age=0`;
  }

  in({ headers }: IncomingMessage): string {
    return new RegExp(`(?:^|;\\s*)${this.name}=([\\w-]+)`).exec(headers.cookie ?? '')?.[1] ?? '';
  }
}

/** Browsers say where a request that may change something comes from: other sites must not make any. */
function isOwn({ headers }: IncomingMessage): boolean {
  const { origin, host } = headers;
  if (origin === undefined || host === undefined || !URL.canParse(origin)) return false;
  return new URL(origin).host === host && /^application\/json\b/.test(headers['content-type'] ?? '');
}
