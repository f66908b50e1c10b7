/** A cluster node that ssh reaches. It logs in only when it is told to, so no command continues on a new connection. */

import { randomBytes } from 'node:crypto';
import { CibError } from '../../cib/result/error.js';
import { SOCKET_LIST } from '../clients/pacemaker/commands.js';
import type { ClusterNode, NodeProgram, NodeProgramOptions, RemoteAccess } from '../os/cluster-node.js';
import type { Environment } from '../os/environment.js';
import { printable } from '../os/logging/printable.js';
import { systemClock } from '../os/time/clock.js';
import { clusterDirectory } from './directory.js';
import { filesScript } from './files.js';
import { type ClusterIdentity, identityOf, isSameCluster } from './identity.js';
import { Link } from './link.js';
import { startThrough } from './program.js';
import { RecentReply } from './recent-reply.js';
import type { ShellReply } from './shell.js';
import { type Destination, isDeniedLogin, type LoginKind } from './ssh.js';
import { type Survey, survey, USER_KEY } from './survey.js';

interface Login {
  readonly link: Link;
  readonly survey: Survey;
  /** By the monotonic clock. */
  readonly surveyedAt: number;
  readonly clockOffsetMs: number;
}

async function surveyOver(link: Link, env?: Environment): Promise<Login> {
  const sent = systemClock.now();
  const found = await survey((script) => link.request(script), env);
  const received = systemClock.now();
  // Within the time that the request took, the clocks may agree.
  const clockOffsetMs = found.time >= sent && found.time <= received ? 0 : found.time - received;
  return { link, survey: found, surveyedAt: systemClock.monotonic(), clockOffsetMs };
}

async function logIn(destination: Destination, kind: LoginKind, env?: Environment): Promise<Login> {
  const link = new Link(destination, kind);
  try {
    const login = await surveyOver(link, env);
    if (login.survey.runsMetronome) await link.startRelay();
    return login;
  } catch (error) {
    link.close();
    throw error;
  }
}

export class RemoteNode implements ClusterNode, RemoteAccess {
  readonly remote: RemoteAccess = this;
  readonly identity: ClusterIdentity;
  /** Requests that may have changed the cluster. */
  writes = 0;
  private readonly recent = new RecentReply(systemClock);
  private refreshing: Promise<void> | undefined;
  private ownDirectory: string | undefined;
  private createdKey: string | undefined;
  private isClosed = false;
  /** Hosts block an address or an account after repeated denials, so then only a command logs in. */
  private isDenied = false;

  private constructor(
    readonly target: Destination,
    private login: Login,
    private readonly stateDirectory: string,
  ) {
    this.identity = identityOf(login.survey);
  }

  /**
   * @param stateDirectory gets a directory for each cluster
   * @throws CibError `ENOTCONN`
   */
  static async open(destination: Destination, kind: LoginKind, stateDirectory: string): Promise<RemoteNode> {
    return new RemoteNode(destination, await logIn(destination, kind), stateDirectory);
  }

  get survey(): Survey {
    return this.login.survey;
  }

  /** Why there is no connection. */
  get failure(): CibError | undefined {
    return this.login.link.failure;
  }

  get hostName(): string {
    return printable(this.survey.hostName);
  }

  get clusterName(): string | undefined {
    return this.identity.name && printable(this.identity.name);
  }

  get env(): Environment {
    return this.survey.env;
  }

  get directory(): string {
    return (this.ownDirectory ??= clusterDirectory(this.stateDirectory, this.identity));
  }

  /**
   * Begins a line. Logs in again if the connection is lost, and repeats a survey that is older than this.
   * @throws CibError `ENOTCONN`
   */
  async refresh(kind: LoginKind, maxAgeMs: number): Promise<void> {
    this.recent.forget();
    while (this.refreshing) await this.refreshing.catch(() => {});
    if (this.isClosed || (!this.failure && systemClock.monotonic() - this.login.surveyedAt < maxAgeMs)) return;
    this.refreshing = this.renew(kind).finally(() => {
      this.refreshing = undefined;
    });
    return this.refreshing;
  }

  private async renew(kind: LoginKind): Promise<void> {
    const { link } = this.login;
    if (!link.failure) {
      this.login = await surveyOver(link, this.env);
      // The daemons have started since the login.
      if (!this.survey.runsMetronome || link.relay) return;
      link.close();
    }
    if (this.isDenied && kind === 'background') return;
    const login = await logIn(this.target, kind, this.env).catch((error) => {
      this.isDenied ||= isDeniedLogin(error);
      throw error;
    });
    this.isDenied = false;
    const isSame = isSameCluster(this.identity, identityOf(login.survey));
    if (this.isClosed || !isSame) login.link.close();
    else this.login = login;
    if (!isSame) throw new CibError('ENOTCONN', `${this.target.host} now leads to another cluster: start crm again`);
  }

  close(): void {
    this.isClosed = true;
    this.login.link.close();
  }

  stat = (path: string) => this.survey.files.stat(path);
  list = (directory: string) => this.survey.files.list(directory);
  realPath = (path: string) => this.survey.files.realPath(path);

  read(path: string): Buffer {
    // No daemon can be reached without the connection.
    return path === SOCKET_LIST && this.failure ? Buffer.alloc(0) : this.survey.files.read(path);
  }

  async load(path: string, name?: string): Promise<void> {
    const reply = await this.login.link.request(filesScript({ listed: [], read: [path], name }));
    if (name !== undefined) this.survey.files.forgetContents(path);
    this.survey.files.add(reply);
  }

  now = (): number => systemClock.now() + this.login.clockOffsetMs;
  userName = (): string => this.survey.user;
  isRoot = (): boolean => this.survey.isRoot;
  /** Only those of the login are known. */
  groupsOf = (user: string): string[] => (user === this.survey.user ? [...this.survey.groups] : []);

  connect = (daemon: string) => this.login.link.connect(daemon);

  start(file: string, args: readonly string[], options: NodeProgramOptions): NodeProgram {
    const send = (script: string): Promise<ShellReply> => this.login.link.request(script);
    return startThrough(
      (script) => this.recent.request(script, options.isQuery === true && !this.failure, send),
      file,
      args,
      options,
    );
  }

  planKey(): string | Buffer {
    return this.survey.clusterKeyDigest ?? this.survey.userKey ?? (this.createdKey ??= this.createKey());
  }

  /** If another process creates it first, the next plan has another id, which only refuses a commit. */
  private createKey(): string {
    const key = randomBytes(32).toString('hex');
    const script = `umask 077; set -C; mkdir -p "$(dirname ${USER_KEY})" && echo ${key} > ${USER_KEY}`;
    this.login.link.request(script).catch(() => {});
    return key;
  }

  noteWrite(): void {
    if (!this.failure) this.writes++;
  }
}
