// An exercise's goals and hints, in its frame or in the story column.
import { css } from 'lit';

export const goalStyles = css`
  .hints {
    margin: 0;
    padding: 0.25rem 0.75rem 0.25rem 1.9rem;
    font-size: clamp(0.875rem, 2cqi, 1rem);
    background: var(--aside-soft);
    border-radius: var(--radius-control);
  }
  .goals {
    display: flex;
    flex-wrap: wrap;
    gap: 0 0.9rem;
    margin: 0;
    padding: 0;
    font-size: clamp(0.85rem, 1.5cqi, 0.92rem);
    font-weight: 600;
    list-style: none;
  }
  .goals li {
    display: flex;
    gap: 0.3rem;
  }
  .goals svg {
    flex: none;
    height: 1lh;
  }
  .goals .met svg {
    color: var(--pass);
  }
`;
