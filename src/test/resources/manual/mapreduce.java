package com.example.anagrams;

import io.flotilla.mapreduce.api.*;
import java.util.Optional;

abstract class Page {
  int minLetters;
}
