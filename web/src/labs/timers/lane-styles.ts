// The styles of the lanes. The walkthrough draws them larger.
import { css } from 'lit';
import { castStyles } from '../../ui/picture/cast.ts';
import { signStyles } from '../../ui/signs.ts';

export const laneStyles = css`
  ${castStyles}
  ${signStyles}
  .lanes {
    position: relative;
    display: grid;
    grid-template-columns: max-content minmax(0, 1fr);
    column-gap: var(--space-2);
    font-size: clamp(var(--text-xs), 2cqi, var(--text-md));
  }
  .chart svg {
    overflow: visible;
  }
  .lanes .clock {
    height: 20px;
    font-size: var(--text-xs);
    color: var(--ink-soft);
  }
  .lanes text {
    font-size: var(--text-xs);
    text-anchor: middle;
    fill: var(--ink-soft);
  }
  .minutes {
    position: absolute;
    grid-column: 2 / 3;
    width: 100%;
    height: 100%;
  }
  .minutes rect {
    fill: color-mix(in srgb, var(--page) 60%, transparent);
    stroke: var(--card);
    stroke-width: 2;
  }
  .minutes .now rect {
    fill: color-mix(in srgb, var(--sky) 45%, transparent);
  }
  .minutes .now text {
    font-weight: 700;
    fill: var(--ink);
  }
  .lane {
    position: relative;
    display: grid;
    grid-template-columns: subgrid;
    grid-column: 1 / -1;
    align-items: center;
    height: var(--lane-height, 22px);
  }
  .lane .actor {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    font-weight: 600;
    line-height: 1.2;
  }
  .actor .cast {
    width: var(--actor-size, 18px);
    height: var(--actor-size, 18px);
  }
  .lane .track {
    width: 100%;
    height: 20px;
  }
  .chart .time {
    stroke: var(--line);
  }
  .chart .alive {
    stroke: var(--line-strong);
    stroke-width: 1.5;
  }
  .chart .lease {
    opacity: 0.4;
    stroke: var(--aside);
    stroke-width: 16;
  }
  .chart .kept {
    stroke: var(--strong);
    stroke-width: 4;
  }
  .chart .orphan {
    stroke: var(--held);
    stroke-dasharray: 6 4;
    stroke-width: 4;
  }
  .mark {
    color: var(--held);
    fill: var(--strong);
    stroke: var(--card);
  }
  .mark.due {
    fill: var(--ink-soft);
  }
  .mark:is(.rang, .absorbed) {
    --ink: var(--pass);
    --paper: var(--pass-soft);
  }
  .mark.absorbed {
    --paper: var(--card);
    stroke-dasharray: 3 7;
  }
  .mark.nothing {
    fill: var(--card);
    stroke: var(--ink-soft);
    stroke-width: 1.5;
  }
  .mark.failed {
    stroke: var(--held);
    stroke-width: 3;
  }
  .lanes .event {
    display: none;
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--space-3);
    align-content: start;
    padding: 0;
    margin: 2px 0 0;
    font-size: clamp(var(--text-xs), 1.6cqi, var(--text-sm));
    line-height: 1.5;
    color: var(--ink-soft);
    list-style: none;
  }
  .legend li {
    display: flex;
    gap: var(--space-1);
    align-items: center;
  }
  .legend li > svg {
    width: 16px;
    height: 16px;
  }
  .guided {
    --lane-height: 36px;
    --actor-size: 24px;
  }
  @container (width < 700px) {
    .manual .legend {
      min-height: 2lh;
    }
  }
  @container (width >= 700px) {
    .manual {
      --lane-height: 26px;
    }
    .guided {
      --lane-height: 62px;
      --actor-size: 36px;
    }
    .guided .lanes .event {
      display: block;
    }
    .guided .lane .mark {
      scale: 1.4;
    }
  }
  @container (width < 700px) or (900px <= width < 1150px) {
    .minutes .minor text {
      display: none;
    }
  }
`;
