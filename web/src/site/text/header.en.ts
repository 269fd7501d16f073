// The site header's text, in English. It is part of every page's first load.
export const words = {
  skip: 'Skip to content',
  navigation: 'Site',
  sections: { lifecycle: 'Lab', learn: 'Learn', practice: 'Practice', tools: 'Tools', teach: 'Teach' },
  menu: 'Menu',
  more: 'Undo, Reset and Share',
  tagline: 'A course, exercises and tools for reliable queues',
};
