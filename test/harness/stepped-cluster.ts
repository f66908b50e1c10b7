/**
 * A cluster in this process for live commands: the real CIB operations and scheduler, with a controller that advances
 * only while a command sleeps. An action is dispatched, then recorded as pending, and then completed.
 */

import type { Synapse } from '../../cib/cluster/model/graph.js';
import { Cib } from '../../cib/document/cib.js';
import { DESTINATIONS, destinationsXml } from '../../cib/document/destinations.js';
import { perform } from '../../cib/operations/perform.js';
import type { Request } from '../../cib/operations/request.js';
import { CibError } from '../../cib/result/error.js';
import { convertElements } from '../../cib/upgrade/from-3.10/conversions.js';
import { Provenance } from '../../cib/upgrade/from-3.10/provenance.js';
import type { Element } from '../../cib/xml/element.js';
import { parseXml } from '../../cib/xml/parse.js';
import { serialize } from '../../cib/xml/serialize.js';
import type { LiveClient, Reply } from '../../lib/clients/cib/client.js';
import { fileEnvironment } from '../../lib/clients/cib/file-environment.js';
import type { ControllerClient } from '../../lib/clients/controller/controller.js';
import type { Daemons } from '../../lib/command/daemons.js';
import { schedule } from '../../lib/scheduler/schedule.js';
import { SimulatedCluster } from '../../lib/simulation/simulated-cluster.js';
import { simulateTransition } from '../../lib/simulation/transition.js';
import type { Waiter } from '../../lib/waiting/waiting.js';
import { runScript } from '../../shell/batch.js';
import { parseCommandLine } from '../../shell/options.js';
import type { Editor } from '../../shell/terminal/editor/editor.js';
import { capture, runEmbedded } from '../../tools/embedded.js';
import { NOUNS } from '../../tools/pcs/nouns.js';
import { runLine } from '../../tools/pcs/run.js';
import { bench } from '../shell/harness.js';
import { cibWith, pairs, type Sections } from './cib.js';

export const NODES = ['n1', 'n2'];

export const onlineCib = (sections: Sections): string =>
  cibWith({
    crm_config: pairs('cluster_property_set', 'options', { 'stonith-enabled': 'false', 'enable-acl': 'true' }),
    nodes: NODES.map((name) => `<node id="${name}" uname="${name}"/>`).join(''),
    status: NODES.map(
      (name) =>
        `<node_state id="${name}" uname="${name}" in_ccm="true" crmd="online" join="member" expected="member"/>`,
    ).join(''),
    ...sections,
  }).replace('<cib ', '<cib crm_feature_set="3.20.0" have-quorum="1" dc-uuid="n1" ');

interface Operation {
  readonly task: string;
  readonly id: string;
  readonly node: string;
  readonly endsAt: number;
  record(exit?: number): void;
}

export interface Caller {
  /** The height of the terminal that gets the output. */
  readonly rows?: number;
  /** Answers crm's questions, as at the prompt. */
  readonly prompter?: (question: string) => Promise<string>;
  /** With a line editor, crm follows each change. */
  readonly hasEditor?: boolean;
  readonly user?: string;
  readonly env?: Record<string, string>;
  /** Runs before each CIB request and each sleep of the command. */
  step?(kind: 'request' | 'sleep'): Promise<void>;
}

export interface Outcome {
  readonly status: number;
  readonly output: string;
}

export class SteppedCluster {
  /** `ID@NODE`, from the dispatch of a start to the end of a successful stop. */
  readonly running = new Set<string>();
  /** `TASK ID` of the completed actions other than monitors. */
  readonly actions: string[] = [];
  /** By `TASK ID`. */
  readonly seconds = new Map<string, number>();
  readonly failing = new Set<string>();
  /** Those of `running` whose resource a change has removed. */
  readonly orphaned = new Set<string>();
  onStart: ((id: string) => void) | undefined;
  /** Replaces the state that the controller reports. */
  controllerState: string | undefined;
  /** Its daemons serve cleanups, and each request has its effect before the next. */
  cleansUp = false;
  private readonly cib: Cib;
  private time = 1e12;
  private inFlight: Operation[] = [];
  private isRecorded = false;

  /** @param directory the home of crm's sessions */
  constructor(
    private readonly directory: string,
    xml: string,
  ) {
    this.cib = new Cib(parseXml(xml));
    this.dispatch();
    this.finish();
    this.actions.length = 0;
  }

  get root(): Element {
    return this.cib.root;
  }

  get configuration(): string {
    return serialize(this.root.child('configuration') as Element);
  }

  get isIdle(): boolean {
    return this.inFlight.length === 0;
  }

  /** Run until the cluster is idle. */
  finish(): void {
    while (this.inFlight.length > 0) this.advance(1000);
  }

  /** Run a line of crm, pcs or a tool, split at spaces. */
  async run(line: string, { user, step, prompter, hasEditor, rows, env = {} }: Caller = {}): Promise<Outcome> {
    const [program = '', ...args] = line.split(' ');
    const client = this.client(async (request) => {
      await step?.('request');
      return this.call({ ...request, origin: { user: user ?? 'root', groups: [], client: program } });
    });
    const sleep = async (milliseconds: number): Promise<void> => {
      await step?.('sleep');
      this.advance(milliseconds);
    };
    const { daemons } = this;
    if (program === 'crm') {
      const { options, words, file } = parseCommandLine(args);
      const { run, output, result, session } = bench(this.directory, {
        env: { ...env, CIB_file: '' },
        options: { ...options, settings: [['core.ignore_missing_metadata', 'yes'], ...(options.settings ?? [])] },
        clock: () => this.time,
        ...(rows && { rows }),
        outside: { sleep, daemons, currentDc: async () => 'n1', cib: async () => client },
      });
      session.prompter = prompter;
      const editor: Pick<Editor, 'closing' | 'announce' | 'unlessTyping'> = {
        closing: new AbortController().signal,
        announce: (text) => session.console.out(`${text}\n`),
        unlessTyping: (work) => work,
      };
      if (hasEditor) session.editor = editor as Editor;
      if (file !== undefined) return { status: await runScript(session, file), output: output() };
      return {
        status: (await run(words.join(' '))) ? 0 : result().isFailedChange ? result().status : 1,
        output: output(),
      };
    }
    const embedder = { ...daemons, env, now: () => new Date(this.time), sleep, cib: async () => client };
    const { status, output, errorOutput } = await (program === 'pcs'
      ? capture(embedder, (make, streams) => runLine(NOUNS, args, make, streams))
      : runEmbedded(embedder, program, args));
    return { status, output: output + errorOutput };
  }

  /**
   * For a function of the library.
   * @param step runs before each request
   */
  direct(step?: (request: Request) => Promise<void>): { client: LiveClient; waiter: Waiter } {
    const client = this.client(async (request) => {
      await step?.(request);
      return this.call(request);
    });
    const sleep = async (milliseconds: number): Promise<void> => this.advance(milliseconds);
    return { client, waiter: { ...this.daemons, now: () => new Date(this.time), sleep } };
  }

  async call(request: Request): Promise<Reply> {
    const { output, version } = await perform(this.cib, request, fileEnvironment(this.time, [], undefined));
    if (request.operation !== 'query') {
      for (const place of this.running) {
        if (!this.root.some(({ name, id }) => name === 'primitive' && place.startsWith(`${id}@`)))
          this.orphaned.add(place);
      }
      if (this.inFlight.length === 0) this.dispatch();
    }
    return { output: output?.clone(), version };
  }

  private get daemons(): Daemons {
    const absent = () => Promise.reject(new CibError('ENOTCONN'));
    const status = async () => ({
      state: this.controllerState ?? (this.inFlight.length > 0 ? 'S_TRANSITION_ENGINE' : 'S_IDLE'),
    });
    const erase = (node: string | undefined, path: string) => {
      const xpath = `//node_state${node ? `[@uname='${node}']` : ''}//${path}`;
      return this.call({ operation: 'delete', xpath, options: { multiple: true } });
    };
    const forget = (id: string, { node }: { node: string }) => erase(node, `lrm_resource[@id='${id}']`);
    const clearFailures = ({ node, resource }: { node?: string; resource: string }) =>
      erase(node, `nvpair[contains(@name, '-${resource}#')]`);
    return {
      attributes: this.cleansUp ? async () => ({ clearFailures, close() {} }) as never : absent,
      fencer: absent,
      controller: async () => ({ status, nodes: absent, forget, close() {} }) as unknown as ControllerClient,
    };
  }

  /** Like the daemon for a user under ACLs, it refuses subscriptions. */
  private client(call: LiveClient['call']): LiveClient {
    return {
      backend: 'live',
      location: 'stepped',
      // No commit waits for its confirmation.
      call: (request) => (request.operation === 'trial' ? this.call({ operation: 'noop' }) : call(request)),
      queryText: async (request) => serialize((await call(request)).output as Element),
      subscribe: () => Promise.reject(new CibError('EACCES')),
      history: async () => [],
      onClosed() {},
      async close() {},
    };
  }

  private advance(milliseconds: number): void {
    this.time += milliseconds;
    if (this.inFlight.length === 0) return;
    if (!this.isRecorded) {
      for (const operation of this.inFlight) this.recordPending(operation);
      this.isRecorded = true;
    } else if (this.inFlight.every(({ endsAt }) => endsAt <= this.time)) {
      for (const { task, id, node, record } of this.inFlight) {
        const fails = this.failing.has(`${task} ${id}`);
        record(fails ? 1 : undefined);
        if (task !== 'monitor') this.actions.push(`${task} ${id}`);
        if (task === 'stop' && !fails) this.running.delete(`${id}@${node}`);
      }
      this.dispatch();
    }
  }

  private recordPending({ task, id, node, record }: Operation): void {
    if (task === 'monitor') return;
    record();
    const entry = [...(this.root.child('status')?.child('node_state', node)?.walk() ?? [])].find(
      (each) => each.id === `${id}_last_0`,
    );
    entry?.set('op-status', '-1').set('rc-code', '193');
    entry?.set('transition-magic', `-1:193;${entry.get('transition-key')}`);
  }

  /** Begin all actions of a new transition that wait for no other. */
  private dispatch(): void {
    // The scheduler reads only converted syntax, such as a promotable clone for `master`.
    const cluster = schedule(convertElements(this.root.clone(), new Provenance()), { now: this.time, noCounts: true });
    const { graph } = cluster;
    if (!graph) throw new Error('the scheduler calculated no transition');
    const ready = readyIn(graph.synapses);
    if (graph.destinations) {
      const status = this.root.child('status');
      status?.child(DESTINATIONS)?.remove();
      status?.append(destinationsXml(graph.destinations.filter(({ waits }) => waits || ready.length > 0)));
    }
    this.isRecorded = false;
    this.inFlight = ready.map((synapse) => {
      const { task, resource, node: host } = synapse.action;
      const id = resource?.xml.id ?? '';
      const node = host?.name ?? '';
      if (task === 'start') {
        this.onStart?.(id);
        this.running.add(`${id}@${node}`);
      }
      const record = (exit?: number): void => {
        const failures = exit ? [`${id}_${task}_0@${node}=${exit}`] : [];
        const alone = { ...graph, synapses: [{ ...synapse, inputs: [] }] };
        simulateTransition(
          cluster,
          alone,
          new SimulatedCluster(this.root, Math.floor(this.time / 1000)),
          failures,
          () => {},
        );
      };
      return { task, id, node, record, endsAt: this.time + 1000 * (this.seconds.get(`${task} ${id}`) ?? 0) };
    });
  }
}

function readyIn(synapses: readonly Synapse[]): Synapse[] {
  const byAction = new Map(synapses.map((each) => [each.action.id, each]));
  const isReady = ({ inputs }: Synapse): boolean =>
    // No monitor really runs here, so there is none to cancel.
    inputs.every(
      ({ id, pseudo, task }) =>
        (pseudo || task === 'cancel') && byAction.has(id) && isReady(byAction.get(id) as Synapse),
    );
  return synapses
    .filter(({ action }) => !action.pseudo && /^(?:start|stop|promote|demote|monitor)$/.test(action.task))
    .filter(isReady);
}
