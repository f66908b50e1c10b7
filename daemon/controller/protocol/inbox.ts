import type { ClientRequests } from '../clients/requests.js';
import type { Dc } from '../dc/dc.js';
import type { Leadership, LeadershipHost } from '../election/leadership.js';
import { handleForwardedResult, type ResultHost } from '../fencing/results.js';
import type { NodeRecord } from '../nodes/nodes.js';
import type { MigrationAnnouncements } from '../operations/announcements.js';
import type { ControllerMessage, DcOrder, Hello, Synced } from './messages.js';

interface InboxHost extends LeadershipHost, ResultHost {
  readonly dc: Dc | undefined;
  readonly leadership: Leadership;
  readonly requests: ClientRequests;
  readonly announcements: MigrationAnnouncements;
  /** The DC has acknowledged this node's join. */
  finishJoin(): void;
  postponeEscalation(): void;
}

/** Handles the group's messages, including this controller's own. Orders of a former term never get here. */
export class Inbox {
  constructor(private readonly host: InboxHost) {}

  receive(message: ControllerMessage, from: number): void {
    const { host } = this;
    const { dc, self, ledger, requests } = host;
    const sender = host.nodes.get(from);
    if (!sender?.online) return;
    switch (message.kind) {
      case 'hello':
        this.receiveHello(sender, message);
        return;
      case 'elect':
        host.candidacy.begin();
        return;
      case 'synced':
        this.noteJoin(sender, message);
        return;
      case 'rejoin':
        this.readmit(sender);
        return;
      case 'exiting':
        this.noteExit(sender, message.isClean);
        return;
      case 'fenced':
        handleForwardedResult(host, message.action, from === host.leadership.dcNode);
        return;
      case 'answer':
        dc?.answer(message.answer);
        return;
      case 'remote-state':
        host.nodes.registry.addRemote(message.node);
        if (message.hasRestarted) host.resources.endMigrationsFrom(message.node);
        if (message.state !== 'lost') ledger.clear(message.node);
        if (message.state !== 'connecting' && (dc || sender === self))
          host.emit({ kind: 'remote-alert', node: message.node, state: message.state });
        return;
      case 'migration-obsolete':
        if (!message.isConfirmation) host.resources.dropMigration(message);
        host.announcements.receive(message);
        return;
      case 'request':
        if (message.to === self.id) requests.perform(message.request, from, message.id);
        return;
      case 'response':
        if (message.to === self.id) requests.handleResponse(message.id, message.outcome);
        return;
      case 'load':
        host.options.loads.update(sender.name, message.load);
        return;
      default:
        this.executeOrder(message, message.term);
    }
  }

  private receiveHello(sender: NodeRecord, hello: Hello): void {
    const { ledger, candidacy, leadership, resources, join } = this.host;
    if (ledger.noteBoot(sender, hello.candidate)) resources.endMigrationsFrom(String(sender.id));
    if (sender.controller === 'silent') this.readmit(sender);
    const { isEstablished, term, connections = [] } = hello.candidate;
    if (isEstablished && term !== join.lastTerm) for (const node of connections) resources.remotes.forgetReplaced(node);
    const result = candidacy.receive(hello, sender.id);
    if (result) leadership.finishElection(result);
  }

  private noteJoin(node: NodeRecord, message: Synced): void {
    const { ledger, dc, followedTerm } = this.host;
    if (node.controller === 'silent') this.readmit(node);
    else ledger.admit(node, message.term === (dc?.term ?? followedTerm));
    dc?.synced(node.id, message);
  }

  private readmit(node: NodeRecord): void {
    if (node.controller === 'expelled' || node.controller === 'silent') node.controller = 'joining';
    this.host.dc?.resync(node.id);
  }

  private noteExit(node: NodeRecord, isClean: boolean): void {
    node.controller = 'exiting';
    if (isClean) node.expected = 'down';
    this.host.dc?.nodesChanged([node]);
  }

  private followDc(joined: readonly number[]): void {
    const { candidacy, nodes, ledger } = this.host;
    candidacy.noteDcAlive();
    // Admit the nodes that joined before this node, so that it does not block them if it becomes the DC.
    for (const node of nodes.all()) if (joined.includes(node.id)) ledger.admit(node, true);
  }

  private noteActivity(isIdle: boolean, term: string): void {
    const { leadership, dc } = this.host;
    leadership.isDcIdle = isIdle;
    if (dc?.term === term) dc.activity.delivered();
  }

  private executeOrder(order: DcOrder, term: string): void {
    const { host } = this;
    const { self, ledger, join, resources } = host;
    switch (order.kind) {
      case 'sync':
        for (const fencing of order.fencings) ledger.accountedByDc(fencing);
        if (!order.nodes.includes(self.id)) return;
        if (term !== join.term) resources.dropUnstarted();
        // Rewrite the history if operations are in flight, because only a rewrite lists them.
        if (order.rewrite.includes(self.id) || !resources.isQuiet) join.invalidate();
        join.begin(term, order.round);
        return;
      case 'welcome':
        if (order.isIdle !== undefined) this.noteActivity(order.isIdle, term);
        else if (!host.dc) this.followDc(order.nodes);
        if (order.nodes.includes(self.id)) host.finishJoin();
        if (order.shutdowns?.some((name) => host.nodes.byName(name) === self)) host.postponeEscalation();
        return;
      case 'ask':
        if (order.to === self.id) host.execute(order.action, order.key);
        return;
      case 'maintenance':
        resources.remotes.setMaintenance(order.node, order.isOn);
        return;
      case 'stop':
        if (order.node === self.id) host.stop(true);
    }
  }
}
