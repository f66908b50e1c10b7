/** The programs of a case. Simulated time passes only while all of them wait, so that a case is reproducible. */
import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate } from 'node:timers/promises';
import type { Request } from '../../../../cib/operations/request.js';
import { endsTrial, isChange } from '../../../../cib/operations/table.js';
import type { LiveClient } from '../../../../lib/clients/cib/client.js';
import type { Connection } from '../../../../lib/clients/connection.js';
import { type InProcessDaemons, inProcessDaemons } from '../../../../lib/clients/in-process.js';
import type { DaemonName } from '../../../../lib/ipc/location.js';
import { EPOCH_MS } from '../../../simulator/host.js';
import type { Moment } from '../cases/case.js';
import type { Client, Cluster } from './cluster.js';

const TIME_LIMIT_MS = 4 * 3_600_000;

const current = new AsyncLocalStorage<Program>();
inProcessDaemons.find = () => current.getStore();

/** Thrown at each step of a program that is dead, so that its stack unwinds without any effect. */
export class Killed extends Error {}

const isWrite = ({ operation, options }: Request): boolean =>
  (isChange(operation) || endsTrial(operation)) && !options?.dryRun;

export class Program implements InProcessDaemons {
  isDead = false;
  /** The program waits for it. */
  beforeStep = async (_step: Moment['step']): Promise<void> => {};
  afterWrite = (_request: Request, _revision: string): void => {};
  private waits = 0;
  private readonly wakers = new Set<() => void>();

  constructor(
    private readonly cluster: Cluster,
    private readonly client: Client,
    private readonly onWait: () => void,
  ) {
    client.onLost(() => this.kill());
  }

  get isComputing(): boolean {
    return this.waits === 0;
  }

  readonly now = (): Date => new Date(EPOCH_MS + this.cluster.timeline.now);

  kill(): void {
    this.isDead = true;
    this.client.exit();
    for (const wake of this.wakers) wake();
  }

  /** Time may pass until the promise settles. */
  async waitFor<T>(promise: Promise<T>): Promise<T> {
    let wake = (): void => {};
    const death = new Promise<never>((_, reject) => {
      wake = () => reject(new Killed());
    });
    this.wakers.add(wake);
    this.waits++;
    this.onWait();
    try {
      return await Promise.race([promise, death]);
    } finally {
      this.waits--;
      this.wakers.delete(wake);
    }
  }

  /** Unlike `sleep`, it is no step of the command. */
  pass(milliseconds: number, signal?: AbortSignal): Promise<void> {
    return this.waitFor(
      new Promise((resolve) => {
        this.cluster.timeline.after(milliseconds, resolve);
        if (signal?.aborted) resolve();
        signal?.addEventListener('abort', () => resolve());
      }),
    );
  }

  readonly sleep = async (milliseconds: number, signal?: AbortSignal): Promise<void> => {
    await this.step('sleep');
    await this.pass(milliseconds, signal);
  };

  async step(step: Moment['step']): Promise<void> {
    if (!this.isDead) await this.beforeStep(step);
    if (this.isDead) throw new Killed();
  }

  private async ask<T>(step: Moment['step'], send: () => Promise<T>): Promise<T> {
    await this.step(step);
    return this.cluster.hasLatency ? this.waitFor(send()) : send();
  }

  async openCib(program: string, command: string | undefined): Promise<LiveClient> {
    if (this.isDead) throw new Killed();
    const client = await this.client.openCib(program, command);
    return {
      ...client,
      call: async (request) => {
        const reply = await this.ask(isWrite(request) ? 'write' : 'read', () => client.call(request));
        if (isWrite(request)) this.afterWrite(request, Object.values(reply.version).join('.'));
        if (this.isDead) throw new Killed();
        return reply;
      },
      queryText: (request) => this.ask('read', () => client.queryText(request)),
      history: (range) => this.ask('read', () => client.history(range)),
      subscribe: (listener, interest) => this.ask('read', () => client.subscribe(listener, interest)),
    };
  }

  async connect(name: DaemonName, program: string): Promise<Connection> {
    const connection = await this.client.connect(name, program);
    return { ...connection, request: (body) => this.ask('read', () => connection.request(body)) };
  }
}

export class Programs {
  private readonly running = new Set<Program>();
  private wake = (): void => {};

  constructor(private readonly cluster: Cluster) {}

  /** @returns undefined if it is killed */
  async run<T>(client: Client, work: (program: Program) => Promise<T>): Promise<T | undefined> {
    const program = new Program(this.cluster, client, () => this.wake());
    this.running.add(program);
    try {
      const result = await current.run(program, work, program);
      return program.isDead ? undefined : result;
    } catch (error) {
      if (program.isDead) return undefined;
      throw error;
    } finally {
      program.kill();
      this.running.delete(program);
      this.wake();
    }
  }

  /** Lets time pass until the promise settles. */
  async play<T>(work: Promise<T>): Promise<T> {
    const { timeline } = this.cluster;
    let isDone = false;
    const end = (): void => {
      isDone = true;
      this.wake();
    };
    work.then(end, end);
    const mustPause = (): boolean => isDone || [...this.running].some(({ isComputing }) => isComputing);
    for (await setImmediate(); !isDone; await setImmediate()) {
      if (mustPause()) await new Promise<void>((resolve) => (this.wake = resolve));
      else await timeline.play(60_000, mustPause);
      if (timeline.now > TIME_LIMIT_MS) throw new Error('a program waits for ever');
    }
    for (const program of this.running) program.kill();
    return work;
  }
}
