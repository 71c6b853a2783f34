cmake_minimum_required(VERSION 4.4)
project(workers LANGUAGES CXX)

find_package(meseta 0.2 REQUIRED COMPONENTS cli)

add_executable(workers main.cpp)
target_link_libraries(workers PRIVATE meseta::cli)
