// The line icons of Learn and Practice, each a path in a square of 24 units.
export const icons = {
  lab: 'M9 3h6M10 3v6l-5 10a1.5 1.5 0 0 0 1.5 2h11a1.5 1.5 0 0 0 1.5-2L14 9V3M7.5 15h9',
  lesson: 'M12 6C10 4 6 4 3 5v14c3-1 7-1 9 1 2-2 6-2 9-1V5c-3-1-7-1-9 1v14',
  exercises: 'M4 20l1-5L16 4l4 4L9 19zM14 6l4 4',
  cases: 'M10 4a6 6 0 1 0 .01 0zM15 15l5 5',
  code: 'M8 7l-5 5 5 5M16 7l5 5-5 5M13 5l-2 14',
  recap: 'M5 21V4h13l-3 4 3 4H5',
  check: 'M5 12.5l5 5L19 7',
  clock: 'M12 3a9 9 0 1 0 .01 0zM12 7v5l3 2',
  dlq: 'M12 3v8m-3-3 3 3 3-3M4 13v6h16v-6h-5l-1 2h-4l-1-2z',
  retry: 'M18.5 8A8 8 0 1 0 20 12M19 3.5V8h-4.5',
  hold: 'M8 5v14M16 5v14',
  coin: 'M8 6h5a3 3 0 0 1 0 6H8h6a3 3 0 0 1 0 6H8zM12 3v18',
  coins: 'M2 7h4.5a2.5 2.5 0 0 1 0 5H2h5a2.5 2.5 0 0 1 0 5H2zM5 4v16M14 7h4.5a2.5 2.5 0 0 1 0 5H14h5a2.5 2.5 0 0 1 0 5h-5zM17 4v16',
  crash: 'M13 3 5 14h6l-1 7 9-11h-6z',
  key: 'M7 8a4 4 0 1 0 .01 0zM11 12h10v4M17 12v3',
  message: 'M3 6h18v12H3zM3 6l9 7 9-7',
  blocked: 'M12 3a9 9 0 1 0 .01 0zM7 12h10',
  growth: 'M3 18l6-5 4 2 8-9M16 6h5v5',
};

export type IconName = keyof typeof icons;
