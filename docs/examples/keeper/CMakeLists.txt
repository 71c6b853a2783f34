cmake_minimum_required(VERSION 4.4)
project(keeper LANGUAGES CXX)

find_package(meseta REQUIRED COMPONENTS testing)

add_executable(keeper_test keeper_test.cpp)
target_link_libraries(keeper_test PRIVATE meseta::testing GTest::gtest_main)

add_executable(replay replay.cpp)
target_link_libraries(replay PRIVATE meseta::cli)
