import { tryParseJson } from '../../os/json.js';
import type { Log } from '../../os/logging/log.js';
import { commonVersion, PROTOCOL_VERSIONS } from '../../os/versions.js';
import { findMismatch } from '../../shape/check.js';
import {
  byName,
  maybe,
  number,
  objectFor,
  type ShapeOf,
  type ValueOf,
  type ValuesOf,
  variants,
} from '../../shape/shape.js';
import { Absences, type Split } from './absences.js';
import { agreeOnVersion, type Offer, speaks } from './agreement.js';
import { type Group, type GroupListener, type GroupMember, type Membership, memberKey } from './membership.js';

/** The messages that daemons of one kind exchange. */
export interface GroupProtocol<Message> {
  readonly group: string;
  readonly shape: ShapeOf<Message>;
  /** JSON by default. */
  encode?(message: Message): Buffer;
  decode?(bytes: Buffer): unknown;
}

export interface Agreement {
  readonly version: number;
  readonly members: readonly (GroupMember & Offer)[];
}

export interface MessageListener<Message> extends Pick<GroupListener, 'changed'> {
  /** @param version the sender's protocol version, by which every member interprets the message */
  received(message: Message, from: GroupMember, version: number): void;
  /** Whether a message can be dropped undecoded, because it is addressed to another member. */
  skips?(body: Buffer): boolean;
  /** Called once all members' versions are known. Members that do not support the agreed version must leave. */
  agreed?(agreement: Agreement): void;
  /** An `echo` of this member has been delivered. */
  echoed?(): void;
}

const ABSENCE_COUNTS = byName(number());

/** The fields of a header that has no body. */
const NOTICE = {
  /** Sent after a join: the members that the sender has just seen rejoin. */
  returned: maybe(ABSENCE_COUNTS),
  /** A partition that some members missed. All members replay its merge on delivery. */
  split: maybe(objectFor<Split>({ seenBy: number(), returned: ABSENCE_COUNTS })),
};
type Notice = ValuesOf<typeof NOTICE>;

/** The first line of every message, in every version. */
const HEADER = variants({ protocol: { min: number(), max: number(), since: number(), version: number(), ...NOTICE } });
type Header = ValueOf<typeof HEADER>;

interface KnownHeader {
  readonly line: string;
  readonly header: Header | undefined;
  readonly isCompatible: boolean;
}

/** Stands in for a missing or invalid header, so that its sender counts as incompatible. */
const NO_OFFER: Offer = { min: 0, max: 0, since: 0 };
const NEWLINE = 0x0a;
/** The limit between two membership changes, so that a broken peer cannot fill the log. */
const MAX_LOGGED_DROPS = 10;

function parseHeader(line: string): Header | undefined {
  const header = tryParseJson(line);
  return findMismatch(header, HEADER) === undefined ? (header as Header) : undefined;
}

/** A member of a process group. It negotiates the protocol version, and delivers only messages that fit the shape. */
export class MessageGroup<Message> {
  /**
   * The version of outgoing messages. A member that has not announced its versions has no say: it may be hanging, and
   * a lower version would change what the others' messages mean.
   */
  version: number;
  private group: Group | undefined;
  /** Messages queued until `join` returns: the first membership callback can come earlier. */
  private readonly queuedBeforeJoin: Buffer[] = [];
  private members: readonly GroupMember[] = [];
  private readonly offers = new Map<string, Offer>();
  /** The last header of each member, which hardly ever changes. */
  private readonly headers = new Map<string, KnownHeader>();
  private readonly absences = new Absences();
  private node = 0;
  private drops = 0;
  private log: Log = () => {};

  constructor(
    private readonly protocol: GroupProtocol<Message>,
    private readonly offer: Offer = { ...PROTOCOL_VERSIONS, since: Math.floor(performance.timeOrigin) },
  ) {
    this.version = offer.max;
  }

  async join(membership: Membership, log: Log, listener: MessageListener<Message>): Promise<void> {
    this.log = log;
    this.node = membership.self.id;
    this.group = await membership.join(this.protocol.group, {
      changed: (members, joined, left) => {
        this.members = members;
        this.drops = 0;
        this.headers.clear();
        for (const member of left) this.offers.delete(memberKey(member));
        this.negotiate(listener);
        const returned = this.absences.change(joined, left);
        // A header alone announces this member's versions
        if (joined.length > 0) this.transmit(Buffer.alloc(0), { returned });
        listener.changed(members, joined, left);
      },
      received: (data, from) => this.receive(data, from, listener),
    });
    for (const data of this.queuedBeforeJoin.splice(0)) this.group.send(data);
  }

  send(message: Message): void {
    this.transmit(this.protocol.encode?.(message) ?? Buffer.from(JSON.stringify(message)));
  }

  /** Tests whether the cluster layer delivers. The message is a split without members, which changes nothing. */
  echo(): void {
    this.transmit(Buffer.alloc(0), { split: { seenBy: this.node, returned: {} } });
  }

  /** Bytes that wait to be sent. */
  get backlog(): number {
    return this.group?.backlog ?? 0;
  }

  leave(): void {
    this.group?.leave();
  }

  private transmit(body: Buffer, notice?: Notice): void {
    const header: Header = { kind: 'protocol', ...this.offer, version: this.version, ...notice };
    const data = Buffer.concat([Buffer.from(`${JSON.stringify(header)}\n`), body]);
    if (this.group) this.group.send(data);
    else this.queuedBeforeJoin.push(data);
  }

  private negotiate(listener: MessageListener<Message>): void {
    const members = this.members.flatMap((member) => {
      const offer = this.offers.get(memberKey(member));
      return offer ? [{ ...offer, ...member }] : [];
    });
    if (members.length === 0) return;
    const version = agreeOnVersion(members);
    if (speaks(this.offer, version)) this.version = version;
    if (members.length === this.members.length) listener.agreed?.({ version, members });
  }

  private receive(data: Buffer, from: GroupMember, listener: MessageListener<Message>): void {
    const bodyStart = data.indexOf(NEWLINE) + 1;
    const sender = memberKey(from);
    const line = data.toString('utf8', 0, bodyStart);
    const { header, isCompatible } = this.headerOf(sender, line);
    if (!this.offers.has(sender)) {
      this.offers.set(sender, header ?? NO_OFFER);
      this.negotiate(listener);
    }
    if (header && bodyStart === data.length) {
      this.handleNotice(header, from, listener);
      return;
    }
    let message: Message;
    try {
      if (!header || !isCompatible) throw new Error('incompatible protocol');
      const body = data.subarray(bodyStart);
      if (listener.skips?.(body)) return;
      message = this.decode(body);
    } catch (error) {
      if (this.drops++ < MAX_LOGGED_DROPS)
        this.log('error', `Ignoring a message from node ${from.node}: ${(error as Error).message}`);
      return;
    }
    listener.received(message, from, header.version);
  }

  private headerOf(sender: string, line: string): KnownHeader {
    let known = this.headers.get(sender);
    if (known?.line === line) return known;
    const header = parseHeader(line);
    known = { line, header, isCompatible: header !== undefined && commonVersion([header, this.offer]) !== undefined };
    this.headers.set(sender, known);
    return known;
  }

  private handleNotice({ returned = {}, split }: Notice, from: GroupMember, listener: MessageListener<Message>): void {
    const self = this.members.find(({ node }) => node === this.node);
    if (!self) return;
    if (split && Object.keys(split.returned).length === 0) {
      if (from.node === this.node) listener.echoed?.();
    } else if (split) {
      const others = this.absences.replay(split, this.members, self);
      if (others.length > 0) listener.changed(this.members, others, others);
    } else if (this.absences.greeted(from, returned?.[memberKey(self)])) {
      this.log('warning', `Node ${from.node} was in another partition, unnoticed here; resynchronising`);
      this.transmit(Buffer.alloc(0), { split: { seenBy: from.node, returned } });
    }
  }

  private decode(body: Buffer): Message {
    const { decode = (bytes) => JSON.parse(bytes.toString()), shape } = this.protocol;
    const message = decode(body);
    const path = findMismatch(message, shape);
    if (path !== undefined) throw new Error(`invalid or unknown message${path}`);
    return message as Message;
  }
}
