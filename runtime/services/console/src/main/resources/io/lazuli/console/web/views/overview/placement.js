/** The room for blobs, and the moves of their chunks. */
import { card, formatBytes, formatDuration, formatPercent, h, patch, plural, progress } from '../../ui/index.js';

const moveTitle = ({ kind, node, disk }) => ({
  repair: 'Repair', rebalance: 'Rebalancing', cleanup: 'Dropping surplus copies',
  removal: `Removal of ${node}`, emptying: `Emptying ${disk} of ${node}`,
})[kind] ?? kind;

/** `element.show(placement)` takes that field of the status. The card is hidden while it is missing. */
export function placementCard() {
  const body = h('div', { class: 'stack placement' });
  const element = card({ title: 'Room for blobs' }, body);
  element.show = placement => {
    element.hidden = !placement;
    patch(body, placement?.tableVersion > 0 ? [room(placement), ...placement.moves.map(moveBar)]
      : h('p', { class: 'muted' }, 'Waiting for the storage nodes.'));
  };
  return element;
}

function room({ copies, storedBytes, roomBytes, repairHeadroomBytes, members, concerns }) {
  const active = members.filter(member => member.state === 'active');
  const answering = active.filter(member => member.answered).length;
  const away = answering < active.length;
  const counted = away && answering > 1 ? Math.min(answering, copies) : copies;
  const tight = roomBytes === 0 || concerns.some(concern => concern.kind === 'repair_room');
  return bar({
    title: `${roomBytes ? formatBytes(roomBytes) : 'No'} more with ${plural(counted, 'copy', 'copies')}`
      + (away ? ' on the nodes that answer' : ''),
    figures: `${formatBytes(storedBytes)} stored`,
    label: 'Used room for blobs', value: roomBytes ? storedBytes / (storedBytes + roomBytes) : 1, tone: tight ? 'warn' : 'info',
    note: !roomBytes && counted > 2 ? 'Writes go on while enough nodes have room.' : repairHeadroomBytes >= 0
      && `With up to ${formatBytes(repairHeadroomBytes)} more, the loss of the largest node can be repaired.`,
  });
}

function moveBar(move) {
  const { doneBytes, pendingBytes, bytesPerSecond, remainingSeconds, stalledBy } = move;
  const value = doneBytes / Math.max(1, doneBytes + pendingBytes);
  const time = remainingSeconds === undefined ? ''
    : ` · about ${formatDuration(remainingSeconds * 1000)} at ${formatBytes(bytesPerSecond)}/s`;
  return bar({
    title: moveTitle(move), figures: `${formatPercent(value)} · ${formatBytes(pendingBytes)} left${time}`,
    value, tone: stalledBy ? 'warn' : 'info', note: stalledBy && `It stands still: ${stalledBy}.`,
  });
}

const bar = ({ title, label = title, figures, value, tone, note }) => h('div',
  h('div', { class: 'placement-text' }, h('strong', title), h('span', { class: 'muted' }, figures)),
  progress({ label, value, tone }), note && h('div', { class: 'muted small' }, note));
